package io.ticketing.server.metrics;

/** Where a server is in its life. */
enum ServerPhase {
    /** Not all ports are open yet, or the log is being read. */
    STARTING,
    /** Clients are served. */
    SERVING,
    /** It has been told to end. */
    STOPPING
}
