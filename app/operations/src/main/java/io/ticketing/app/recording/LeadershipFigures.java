package io.ticketing.app.recording;

import io.ticketing.app.state.ObservedLeadership;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster went through, as the figures that told of it: who led one after the other, and nodes whose checksums differed.
 * Whoever is told these again knows the same of the past. Bounded.
 */
final class LeadershipFigures {
    private final Map<HostPort, RecentFigures> lately = new HashMap<>();
    private final Map<HostPort, ReportedFigures> claims = new HashMap<>();
    private final List<List<ReportedFigures>> changes = new ArrayList<>();
    /** By the two nodes: that they differ is told once. */
    private final Map<List<HostPort>, List<ReportedFigures>> differing = new LinkedHashMap<>();

    private @Nullable ReportedFigures leader;

    /** What a node told of itself. */
    record ReportedFigures(HostPort node, Signal.Figures signal) {
        private long term() {
            return signal.figures().getTerm();
        }

        private boolean isSameTermAs(ReportedFigures other) {
            return node.equals(other.node) && term() == other.term();
        }
    }

    /** Takes the next signal of a node of a cluster. */
    void accept(HostPort node, Signal signal) {
        switch (signal) {
            case Signal.Figures figures -> figures(new ReportedFigures(node, figures));
            case Signal.Connected _ -> lately(node).clear();
            case Signal.Connecting _, Signal.Silent _, Signal.Lost _, Signal.Refused _ -> claims.remove(node);
            case Signal.Heard _, Signal.Snapshot _, Signal.Delta _, Signal.Events _, Signal.RoundTrip _ -> {}
        }
    }

    private RecentFigures lately(HostPort node) {
        return lately.computeIfAbsent(node, _ -> new RecentFigures());
    }

    private void figures(ReportedFigures now) {
        if (now.signal().figures().getRole() == Role.ROLE_LEADER) {
            claims.put(now.node(), now);
        } else {
            claims.remove(now.node());
        }
        claims.values().stream()
                .max(Comparator.comparingLong(ReportedFigures::term))
                .ifPresent(this::ledBy);
        lately(now.node()).add(now.signal());
        lately.keySet().stream().filter(other -> !other.equals(now.node())).forEach(other -> compare(now, other));
    }

    /** The last word of the old leader tells how long there was none. */
    private void ledBy(ReportedFigures next) {
        ReportedFigures before = leader;
        leader = next;
        if (before == null || !before.isSameTermAs(next)) {
            changes.add(before == null ? List.of(next) : List.of(before, next));
        }
        if (changes.size() > ObservedLeadership.KEPT) {
            changes.removeFirst();
        }
    }

    private void compare(ReportedFigures now, HostPort other) {
        long index = now.signal().figures().getAppliedIndex();
        Optional<Signal.Figures> there =
                index == 0 ? Optional.empty() : lately(other).at(index);
        there.filter(figures -> figures.figures().getStateChecksum()
                        != now.signal().figures().getStateChecksum())
                .ifPresent(figures -> differing.putIfAbsent(
                        Stream.of(now.node(), other)
                                .sorted(Comparator.comparing(HostPort::toString))
                                .toList(),
                        List.of(new ReportedFigures(other, figures), now)));
    }

    /** Whether this one was the last that led: while it does, no claim of before counts. */
    boolean wasLedBy(HostPort node) {
        return leader != null && leader.node().equals(node);
    }

    /** What tells it again, in the order in which it was told. */
    List<ReportedFigures> told() {
        return Stream.concat(differing.values().stream(), changes.stream())
                .flatMap(List::stream)
                .distinct()
                .sorted(Comparator.comparingLong(told -> told.signal().asOfNanos()))
                .toList();
    }
}
