package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.findings.Finding;

/**
 * One occurrence of a finding in a recording. Instants use the recording's clock.
 *
 * @param finding the finding as it was at {@code atNanos}
 * @param atNanos when the finding reached its highest severity, so that a replay shows it at that instant
 * @param untilNanos when the finding was last active
 * @param last the finding as it ended, or as it was at {@code untilNanos} if it has not ended
 */
public record FindingMark(Finding finding, long atNanos, long untilNanos, Finding last) {}
