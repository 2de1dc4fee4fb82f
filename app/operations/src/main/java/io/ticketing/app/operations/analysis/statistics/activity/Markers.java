package io.ticketing.app.operations.analysis.statistics.activity;

import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.observer.ReportedKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the events that are marked in charts. This class is not thread-safe. */
public final class Markers implements LockListener {
    private static final int MAX_MARKERS = 200;

    private final ArrayDeque<Marker> markers = new ArrayDeque<>();

    @Override
    public void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        if (hold.end() != null
                && (span.outcome() == LockSpan.SpanOutcome.FORCED
                        || span.outcome() == LockSpan.SpanOutcome.RELEASED_ELSEWHERE)) {
            mark(new Marker.ForcedRelease(
                    span.toNanos(),
                    span.keys().getFirst(),
                    span.fencingToken(),
                    hold.end().address(),
                    span.outcome() == LockSpan.SpanOutcome.FORCED));
        }
    }

    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        if (!isFirst) {
            mark(new Marker.NewLeader(sinceNanos, node));
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        mark(new Marker.Restart(atNanos, keepsLocks));
    }

    /**
     * When the list is full, forced releases are evicted first, because clients that pass tokens between hosts would
     * otherwise push out the rarer events.
     */
    private void mark(Marker marker) {
        markers.addLast(marker);
        if (markers.size() > MAX_MARKERS) {
            markers.remove(markers.stream()
                    .filter(Marker.ForcedRelease.class::isInstance)
                    .findFirst()
                    .orElse(markers.getFirst()));
        }
    }

    /**
     * Returns the markers, oldest first. A release from the holder's own host looks like the holder's, so only the journal
     * has it.
     */
    public List<Marker> all(ExplainedReleases releases, long nowNanos) {
        Set<Long> marked = new HashSet<>();
        List<Marker> all = new ArrayList<>(markers);
        for (Marker marker : markers) {
            if (marker instanceof Marker.ForcedRelease release) {
                marked.add(release.fencingToken());
            }
        }
        for (ExplainedRelease told : releases.newestConfirmed(MAX_MARKERS, nowNanos)) {
            if (marked.add(told.fencingToken())) {
                all.add(new Marker.ForcedRelease(told.atNanos(), told.key(), told.fencingToken(), told.host(), true));
            }
        }
        all.sort(Comparator.comparingLong(Marker::atNanos));
        return List.copyOf(all);
    }
}
