package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.findings.Finding;

/**
 * One occurrence of a finding, which an incident can follow as its cause. Use it only on the thread of the diagnosis.
 */
public final class Course {
    private final EpisodeTracker tracker;
    private final Episode episode;
    private Finding finding;

    Course(EpisodeTracker tracker, Episode episode) {
        this.tracker = tracker;
        this.episode = episode;
        this.finding = tracker.findingOf(episode);
    }

    /** Returns the finding as of the last {@link #renew}. It has no chart while it is active. */
    public Finding finding() {
        return finding;
    }

    /** Does the same, but tells an occurrence as over once an event has ended it, although its finding may only pause. */
    public Finding occurrence() {
        return finding.isPaused() && episode.hasEnding() ? episode.asEnded() : finding;
    }

    /** Catches up with the checks, and returns false if another finding has turned out to tell of the same trouble. */
    public boolean renew() {
        finding = tracker.findingOf(episode);
        return !episode.isReplaced();
    }

    public boolean isSameAs(Course other) {
        return episode.equals(other.episode);
    }
}
