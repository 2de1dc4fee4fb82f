package io.ticketing.server.config;

/**
 * When a node takes its leader for lost.
 *
 * @param heartbeatMillis as configured; it only bounds the time-out, since Ratis sends heartbeats at half of the shortest one
 * @param electionTimeoutMinMillis a follower that hears nothing for a random time between this
 * @param electionTimeoutMaxMillis and this stands for election
 */
public record ClusterTiming(int heartbeatMillis, int electionTimeoutMinMillis, int electionTimeoutMaxMillis) {}
