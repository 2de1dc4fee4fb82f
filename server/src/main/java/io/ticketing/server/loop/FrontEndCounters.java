package io.ticketing.server.loop;

/** The connection counters of the client ports since the server started. Use it only on the loop thread. */
public final class FrontEndCounters {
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
    public void refused() {
        refused++;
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
}
