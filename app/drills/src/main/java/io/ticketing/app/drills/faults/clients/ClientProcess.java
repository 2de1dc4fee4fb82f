package io.ticketing.app.drills.faults.clients;

/**
 * The process at the client's end of a connection.
 *
 * @param program the file name of its program; empty text if it is unknown
 */
record ClientProcess(long pid, String program) {}
