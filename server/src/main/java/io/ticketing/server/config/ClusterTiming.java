package io.ticketing.server.config;

/**
 * The timing of Raft elections. A follower starts an election when it has not heard from a leader for a random time
 * between the minimum and the maximum election timeout.
 *
 * @param heartbeatMillis the configured heartbeat interval; it only sets a lower limit for the timeout, because Ratis
 *     sends heartbeats at half of the minimum election timeout
 */
public record ClusterTiming(int heartbeatMillis, int electionTimeoutMinMillis, int electionTimeoutMaxMillis) {}
