/**
 * Turns observations into findings. Each kind of problem has one {@link io.ticketing.app.diagnosis.Check}, which reads
 * the statistics of {@code app.insight} and reports symptoms. {@link io.ticketing.app.diagnosis.EpisodeTracker} combines the
 * symptoms into findings with a start and an end. See {@code docs/slow-or-stuck.md} for the kinds.
 */
@NullMarked
package io.ticketing.app.diagnosis;

import org.jspecify.annotations.NullMarked;
