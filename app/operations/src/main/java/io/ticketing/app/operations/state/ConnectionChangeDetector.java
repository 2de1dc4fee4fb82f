package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects lost and restored connections, restarts and leader changes in the signals of one server or cluster. Each is
 * reported once, however often reconnecting fails. Use this class only on the thread that updates the console's state.
 */
final class ConnectionChangeDetector {
    private final Set<HostPort> connected = new HashSet<>();
    private final Set<HostPort> lost = new HashSet<>();
    private Optional<MissingLeader> announced = Optional.empty();

    /**
     * The instant of the first signal. A recording starts with every node's state at one instant, and a connection that
     * is lost in that state is not a new outage.
     */
    private long firstNanos = Long.MAX_VALUE;

    /**
     * Returns the lost and restored connections, restarts and leader changes that one signal reveals.
     *
     * @param node the state of the sending node before the message
     */
    List<Outage> find(Nodes before, Nodes after, NodeState node, Signal signal, long nowNanos) {
        firstNanos = Math.min(firstNanos, nowNanos);
        List<Problem> found = new ArrayList<>();
        Problem name = after.isCluster()
                ? Problem.verbatim(after.node(node.id()).orElse(node).name())
                : AppProblem.of("outage.server");
        switch (signal) {
            case Signal.Connected welcomed -> {
                back(node, name).ifPresent(found::add);
                restart(node, welcomed.welcome()).ifPresent(found::add);
            }
            case Signal.Heard _ -> back(node, name).ifPresent(found::add);
            case Signal.Silent _, Signal.Lost _, Signal.Refused _ ->
                after.node(node.id())
                        .flatMap(now -> loss(now, name))
                        .filter(_ -> nowNanos != firstNanos)
                        .ifPresent(found::add);
            case Signal.Connecting _,
                    Signal.Snapshot _,
                    Signal.Delta _,
                    Signal.Events _,
                    Signal.Figures _,
                    Signal.RoundTrip _ -> {}
        }
        leadership(before.leadership(), after).ifPresent(found::add);
        return found.stream()
                .map(what -> dated(new Outage(what, wallMillis(after, signal, nowNanos)), after))
                .toList();
    }

    /** Dates a new leader by the takeover time that it reports, which is slightly before the console notices it. */
    private static Outage dated(Outage noticed, Nodes nodes) {
        return noticed.kind() == Outage.Kind.NEW_LEADER
                ? new Outage(
                        noticed.what(), nodes.leadership().changes().getFirst().wallMillis())
                : noticed;
    }

    /** Forgets that the connection to this address was lost, because the next one leads to another server. */
    void forgetLoss(HostPort node) {
        lost.remove(node);
    }

    private Optional<Problem> back(NodeState node, Problem name) {
        connected.add(node.id());
        return lost.remove(node.id()) ? Optional.of(AppProblem.of("outage.back", name)) : Optional.empty();
    }

    private Optional<Problem> loss(NodeState node, Problem name) {
        if (!connected.remove(node.id())) {
            return Optional.empty();
        }
        if (node.lacksHistory()) {
            return Optional.of(AppProblem.of("outage.unrecorded", name));
        }
        lost.add(node.id());
        return Optional.of(
                node.link() instanceof Link.Silent
                        ? AppProblem.of("outage.lost.silent", name)
                        : AppProblem.of("outage.lost", name));
    }

    static Optional<Problem> restart(NodeState node, Welcome now) {
        Welcome before = node.facts().welcome();
        if (!node.facts().isWelcomed() || before.getServerId().equals(now.getServerId())) {
            return Optional.empty();
        }
        if (now.hasRelay()) {
            return now.getSlot() == 0 ? Optional.of(AppProblem.of("outage.restart.relay")) : Optional.empty();
        }
        if (now.getMode() == Mode.MODE_CLUSTER) {
            return Optional.of(AppProblem.of("outage.node.restart", node.name()));
        }
        boolean keepsLocks = before.getKeepsLocks() && now.getKeepsLocks();
        return Optional.of(keepsLocks ? AppProblem.of("outage.restart.kept") : AppProblem.of("outage.restart"));
    }

    private Optional<Problem> leadership(ObservedLeadership before, Nodes after) {
        ObservedLeadership now = after.leadership();
        if (!now.hasLeader()) {
            Optional<MissingLeader> news =
                    after.missingLeader().filter(missing -> isNews(missing, before.slot() != NodeState.NO_SLOT));
            announced = news.or(() -> announced);
            return news.map(MissingLeader::problem);
        }
        boolean isOther =
                before.slot() != NodeState.NO_SLOT && (before.slot() != now.slot() || before.term() != now.term());
        boolean isNews = isOther || announced.isPresent();
        announced = Optional.empty();
        return isNews ? Optional.of(elected(now, after)) : Optional.empty();
    }

    /**
     * Returns whether the missing leader needs a new line in the event list. An unreachable leader does not, because
     * its lost connection already has one.
     */
    private boolean isNews(MissingLeader missing, boolean hadLeader) {
        return switch (missing) {
            case MissingLeader.NoneElected _ -> announced.isEmpty();
            case MissingLeader.NotSeenByRelay _ -> announced.isEmpty() && hadLeader;
            case MissingLeader.NoMajority _ -> !(announced.orElse(null) instanceof MissingLeader.NoMajority);
            case MissingLeader.Undecided _, MissingLeader.Unreachable _, MissingLeader.Unrecorded _ -> false;
        };
    }

    /** Estimates the current time on the server's wall clock, which the surrounding events also use. */
    private static long wallMillis(Nodes nodes, Signal signal, long nowNanos) {
        if (signal instanceof Signal.Figures told) {
            return told.figures().getClock().getWallMillis();
        }
        return nodes.all().stream()
                .map(NodeState::facts)
                .filter(facts -> facts.figures().getClock().getWallMillis() != 0)
                .max(Comparator.comparingLong(ServerFacts::statisticsNanos))
                .map(facts -> facts.figures().getClock().getWallMillis()
                        + TimeUnit.NANOSECONDS.toMillis(nowNanos - facts.statisticsNanos()))
                .orElse(0L);
    }

    private static Problem elected(ObservedLeadership now, Nodes nodes) {
        String name = NodeState.nameOf(now.slot());
        return nodes.isRelay()
                ? AppProblem.of("outage.elected.relay", name)
                : AppProblem.of("outage.elected", name, Long.toUnsignedString(now.term()));
    }
}
