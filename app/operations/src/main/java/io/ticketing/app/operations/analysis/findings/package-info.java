/**
 * Detects problems on a lock server, such as deadlocks and hanging holders. Each kind of problem has one
 * {@link io.ticketing.app.operations.analysis.findings.Check}, which reads the statistics of {@code app.insight} and reports what it sees
 * at the moment. {@link io.ticketing.app.operations.analysis.findings.EpisodeTracker} combines those reports into findings, which are
 * problems with a start and an end. See {@code docs/slow-or-stuck.md} for the kinds.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings;

import org.jspecify.annotations.NullMarked;
