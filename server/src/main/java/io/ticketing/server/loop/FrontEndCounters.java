package io.ticketing.server.loop;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.RefusedConnections;
import java.util.List;

/** The connection counters of the client ports since the server started. Use it only on the loop thread. */
public final class FrontEndCounters {
    private final RecentRefusals recent = new RecentRefusals();
    private int open;
    private long accepted;
    private long refused;
    private long protocolErrors;

    /** Counts an accepted connection. {@link #closed} must follow when it closes. */
    public void accepted() {
        accepted++;
        open++;
    }

    /** Records that an accepted connection has closed. */
    public void closed() {
        open--;
    }

    /** Counts a connection that was refused because of the connection limit or a failed handshake. */
    public void refused(String host, ConnectionRefusal reason, long nowNanos) {
        refused++;
        recent.add(host, reason, nowNanos);
    }

    /** Counts a request or handshake that violates the protocol. */
    public void protocolError() {
        protocolErrors++;
    }

    /** Returns the number of open connections, including those that are still in their handshake. */
    public int openCount() {
        return open;
    }

    public long acceptedCount() {
        return accepted;
    }

    public long refusedCount() {
        return refused;
    }

    public long protocolErrorCount() {
        return protocolErrors;
    }

    /** Returns from where and why connections were refused lately, with times that count from {@code startedNanos}. */
    public List<RefusedConnections> recentRefusals(long startedNanos, long nowNanos) {
        return recent.report(startedNanos, nowNanos);
    }
}
