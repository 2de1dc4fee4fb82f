package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.List;

/**
 * The clients and convoys that cause waiting. Instances are immutable.
 *
 * @param worst a limited number of blockers, starting with the one that has caused the most waiting
 * @param leftOut the number of blockers that are not listed
 */
public record Blockers(List<Blocker> worst, int leftOut) {
    public static final Blockers NONE = new Blockers(List.of(), 0);
}
