package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.state.ObservedLeadership;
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
 * Keeps the statistics reports that revealed a cluster's leader changes and checksum mismatches. Replaying these
 * reports lets the console detect the same changes and mismatches again. The number of reports is bounded.
 */
final class LeadershipReports {
    private final Map<HostPort, RecentReports> recentReports = new HashMap<>();
    /** The last report of each node that is still observed. */
    private final Map<HostPort, StatisticsReport> current = new HashMap<>();
    /** The last report in which each follower named the most recent leader. */
    private final Map<HostPort, StatisticsReport> hearsay = new LinkedHashMap<>();

    private final List<List<StatisticsReport>> changes = new ArrayList<>();
    /**
     * The first two statistics reports that showed different state checksums at the same log index, for each pair of
     * nodes.
     */
    private final Map<List<HostPort>, List<StatisticsReport>> differing = new LinkedHashMap<>();

    private @Nullable StatisticsReport leader;

    /** One statistics report of a node. */
    record StatisticsReport(HostPort node, Signal.Figures signal) {
        private long term() {
            return signal.figures().getTerm();
        }

        private boolean leads() {
            return signal.figures().getRole() == Role.ROLE_LEADER;
        }

        private boolean follows(StatisticsReport leader) {
            return !leads() && term() == leader.term() && signal.figures().getLeaderSlot() >= 0;
        }

        private boolean deposes(StatisticsReport leader) {
            return term() > leader.term() || (node.equals(leader.node) && !leads());
        }

        private boolean isSameTermAs(StatisticsReport other) {
            return node.equals(other.node) && term() == other.term();
        }
    }

    void accept(HostPort node, Signal signal) {
        switch (signal) {
            case Signal.Figures figures -> figures(new StatisticsReport(node, figures));
            case Signal.Connected _ -> recentReports(node).clear();
            case Signal.Connecting _, Signal.Silent _, Signal.Lost _, Signal.Refused _ -> current.remove(node);
            case Signal.Heard _, Signal.Snapshot _, Signal.Delta _, Signal.Events _, Signal.RoundTrip _ -> {}
        }
    }

    private RecentReports recentReports(HostPort node) {
        return recentReports.computeIfAbsent(node, _ -> new RecentReports());
    }

    private void figures(StatisticsReport now) {
        current.put(now.node(), now);
        StatisticsReport known = leader;
        if (known != null && now.follows(known) && current.values().stream().noneMatch(one -> one.deposes(known))) {
            hearsay.put(now.node(), now);
        }
        current.values().stream()
                .filter(StatisticsReport::leads)
                .max(Comparator.comparingLong(StatisticsReport::term))
                .ifPresent(this::recordLeader);
        recentReports(now.node()).add(now.signal());
        recentReports.keySet().stream()
                .filter(other -> !other.equals(now.node()))
                .forEach(other -> compare(now, other));
    }

    /** Records the current leader. On a change, the last signs of the old one show how long there was no leader. */
    private void recordLeader(StatisticsReport next) {
        if (leader == null || !leader.isSameTermAs(next)) {
            changes.add(Stream.concat(lastSigns(), Stream.of(next)).toList());
            hearsay.clear();
        }
        leader = next;
        if (changes.size() > ObservedLeadership.MAX_CHANGES) {
            changes.removeFirst();
        }
    }

    /** Returns the leader's last report and the later ones of its followers, who may see it for longer than the observer. */
    private Stream<StatisticsReport> lastSigns() {
        return Stream.ofNullable(leader)
                .flatMap(last -> Stream.concat(
                        Stream.of(last),
                        hearsay.values().stream()
                                .filter(told -> told.signal().asOfNanos()
                                        > last.signal().asOfNanos())));
    }

    private void compare(StatisticsReport now, HostPort other) {
        long index = now.signal().figures().getAppliedIndex();
        Optional<Signal.Figures> there =
                index == 0 ? Optional.empty() : recentReports(other).at(index);
        there.filter(figures -> figures.figures().getStateChecksum()
                        != now.signal().figures().getStateChecksum())
                .ifPresent(figures -> differing.putIfAbsent(
                        Stream.of(now.node(), other)
                                .sorted(Comparator.comparing(HostPort::toString))
                                .toList(),
                        List.of(new StatisticsReport(other, figures), now)));
    }

    /**
     * Returns whether this node is the most recent leader. While it leads, earlier leaders that still claim to lead are
     * ignored.
     */
    boolean isLatestLeader(HostPort node) {
        return leader != null && leader.node().equals(node);
    }

    /** Returns the statistics reports that revealed leader changes or checksum mismatches, in their original order. */
    List<StatisticsReport> reports() {
        Stream<StatisticsReport> earlier =
                Stream.concat(differing.values().stream(), changes.stream()).flatMap(List::stream);
        boolean isLeaderSeen = current.values().stream().anyMatch(StatisticsReport::leads);
        return Stream.concat(earlier, isLeaderSeen ? Stream.empty() : lastSigns())
                .distinct()
                .sorted(Comparator.comparingLong(told -> told.signal().asOfNanos()))
                .toList();
    }
}
