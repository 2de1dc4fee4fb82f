package io.ticketing.app.insight.blocking;

import java.util.List;

/**
 * Who is waited for. Immutable.
 *
 * @param worst by the waiting that they caused, the most first; a bounded number
 * @param leftOut how many more there are
 */
public record Blockers(List<Blocker> worst, int leftOut) {
    public static final Blockers NONE = new Blockers(List.of(), 0);
}
