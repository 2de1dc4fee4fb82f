/**
 * Analyses which clients wait for which: blockers, the wait graph and its cycles, and whether queues are served in
 * order.
 */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.blocking;

import org.jspecify.annotations.NullMarked;
