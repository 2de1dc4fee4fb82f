package io.ticketing.server.metrics;

/** The phase of a server's life cycle. */
enum ServerPhase {
    /** The server is still opening its ports or reading its log. */
    STARTING,
    SERVING,
    STOPPING
}
