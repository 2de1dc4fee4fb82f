/**
 * Explains the harm that the account shows, and finds trouble with the server itself. Each {@code Check} reports what it
 * sees at the moment, and {@code EpisodeTracker} combines those reports into findings with a start and an end.
 * {@code docs/slow-or-stuck.md} describes the kinds.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings;

import org.jspecify.annotations.NullMarked;
