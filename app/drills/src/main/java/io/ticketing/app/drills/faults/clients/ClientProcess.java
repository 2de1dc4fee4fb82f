package io.ticketing.app.drills.faults.clients;

import java.util.List;

/**
 * The process at the client's end of a connection.
 *
 * @param program the file name of its program; empty text if it is unknown
 * @param ancestors the pids of its parent, its grandparent and so on
 */
record ClientProcess(long pid, String program, List<Long> ancestors) {}
