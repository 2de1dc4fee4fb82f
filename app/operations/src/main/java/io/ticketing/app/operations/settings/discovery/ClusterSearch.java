package io.ticketing.app.operations.settings.discovery;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One search for a saved cluster. It asks the saved nodes, and the remembered ones only if those do not answer. It uses
 * only observer ports, and takes nothing but the welcome from them.
 */
public final class ClusterSearch {
    private static final ObserverSubscription NO_KEYS = ObserverSubscription.figuresOnly(1_000);
    private static final long POLL_MILLIS = 50;

    /** How long the saved nodes are asked alone. A machine that is switched off does not even refuse a connection. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** Multiplies both times if a tunnel has to start programs. */
    private static final int PROGRAM_FACTOR = 3;

    private final Target target;
    private final RememberedNodes memory;
    private final ObserveOnlyConnections.SessionOpener network;
    private final Consumer<Problem> notices;
    private final List<ObserverSession> sessions = new ArrayList<>();

    /** Gets at most one entry from each session. */
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();

    private int awaited;
    private boolean hasSavedNodeAnswered;
    private Optional<FoundCluster> found = Optional.empty();

    private record Reply(HostPort node, Signal signal) {}

    private ClusterSearch(
            Target target,
            RememberedNodes memory,
            ObserveOnlyConnections.SessionOpener network,
            Consumer<Problem> notices) {
        this.target = target;
        this.memory = memory;
        this.network = network;
        this.notices = notices;
    }

    /**
     * Blocks until the cluster is found, and updates the memory. If the result is empty, the caller uses the saved
     * addresses alone. If no nodes are remembered, nothing is asked.
     *
     * @param notices is told when a remembered node is used, or answers and cannot be used
     */
    public static Optional<FoundCluster> find(
            Target target,
            RememberedNodes memory,
            ObserveOnlyConnections.SessionOpener network,
            Consumer<Problem> notices)
            throws InterruptedException {
        List<HostPort> remembered = memory.of(target);
        return remembered.isEmpty()
                ? Optional.empty()
                : new ClusterSearch(target, memory, network, notices).run(remembered);
    }

    private Optional<FoundCluster> run(List<HostPort> remembered) throws InterruptedException {
        try {
            ask(target.observers(), HEAD_START);
            if (!isOver()) {
                ask(remembered, TIMEOUT);
            }
            return found;
        } finally {
            sessions.forEach(ObserverSession::close);
        }
    }

    private void ask(List<HostPort> nodes, Duration time) throws InterruptedException {
        nodes.forEach(this::open);
        long endNanos = nanosWithoutLogins() + time.toNanos() * (target.tunnel().startsProgram() ? PROGRAM_FACTOR : 1);
        while (!isOver() && awaited > 0 && nanosWithoutLogins() - endNanos < 0) {
            Optional.ofNullable(replies.poll(POLL_MILLIS, TimeUnit.MILLISECONDS))
                    .ifPresent(this::take);
        }
    }

    private boolean isOver() {
        return hasSavedNodeAnswered || found.isPresent();
    }

    private long nanosWithoutLogins() {
        return System.nanoTime() - SharedTunnel.questionNanos(target.tunnel());
    }

    private void open(HostPort node) {
        AtomicBoolean hasReplied = new AtomicBoolean();
        awaited++;
        sessions.add(network.observe(node, NO_KEYS, signal -> {
            boolean isReply = signal instanceof Signal.Connected
                    || signal instanceof Signal.Refused
                    || signal instanceof Signal.Lost;
            if (isReply && !hasReplied.getAndSet(true)) {
                replies.add(new Reply(node, signal));
            }
        }));
    }

    private void take(Reply reply) {
        awaited--;
        if (target.observers().contains(reply.node())) {
            takeFromSaved(reply);
        } else if (reply.signal() instanceof Signal.Connected connected) {
            takeFromRemembered(reply.node(), connected.welcome());
        } else if (reply.signal() instanceof Signal.Refused refused) {
            notices.accept(AppProblem.of("remembered.refused", reply.node(), refused.problem()));
        }
    }

    private void takeFromSaved(Reply reply) {
        hasSavedNodeAnswered = !(reply.signal() instanceof Signal.Lost);
        if (reply.signal() instanceof Signal.Connected connected) {
            memory.learn(target, connected.welcome());
            found = Membership.confirm(target, reply.node(), connected.welcome());
        }
    }

    private void takeFromRemembered(HostPort node, Welcome welcome) {
        found = Membership.confirm(target, node, welcome);
        if (found.isPresent()) {
            memory.learn(target, welcome);
            notices.accept(AppProblem.of(
                    "remembered.used", target.clientText(), found.get().node().client()));
        } else {
            memory.forget(target, node);
            notices.accept(AppProblem.of("remembered.foreign", node, target.clientText()));
        }
    }
}
