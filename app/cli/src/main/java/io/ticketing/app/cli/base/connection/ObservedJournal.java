package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the conclusions in the journals of a server's nodes. It asks for no keys and no events, and needs no leader. This
 * class is not thread-safe.
 */
public final class ObservedJournal implements AutoCloseable {
    private static final long RECENT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_MILLIS = 5;
    /** Once one node has sent its journal, another that has not even answered is not waited for longer than this. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final JournalDepth depth;
    private final JournalLink link;
    private final Observation observation;

    public ObservedJournal(Target target, ObserveOnlyConnections.SessionOpener network) {
        this(target, network, JournalDepth.JOURNAL_DEPTH_CONCLUSIONS);
    }

    private ObservedJournal(Target target, ObserveOnlyConnections.SessionOpener network, JournalDepth depth) {
        this.depth = depth;
        link = new JournalLink(depth, () -> new byte[0]);
        observation = new Observation(
                target, ObserverSubscription.figuresOnly(1_000), link.around(network), System::nanoTime, (_, _) -> {});
    }

    /** Returns the recent entries of the first node that sends them, or none if that takes long. */
    static Journal recentOf(Target target, ObserveOnlyConnections.SessionOpener network) throws InterruptedException {
        try (ObservedJournal observed = new ObservedJournal(target, network, JournalDepth.JOURNAL_DEPTH_RECENT)) {
            do {
                var _ = observed.observation.advance(POLL_MILLIS);
            } while (!observed.isRead()
                    && observed.observation.elapsedNanos() < RECENT_TIMEOUT_NANOS
                    && observed.nodes().all().stream().anyMatch(node -> observed.isAwaited(node, true)));
            return observed.journal();
        }
    }

    /** Waits until every node has sent its journal or cannot do so, but no longer than the timeout. */
    public void await(Duration timeout) throws InterruptedException {
        long graceEndNanos = Long.MAX_VALUE;
        while (observation.elapsedNanos() < timeout.toNanos()) {
            var _ = observation.advance(POLL_MILLIS);
            if (isRead()) {
                graceEndNanos = Math.min(graceEndNanos, observation.elapsedNanos() + GRACE_NANOS);
            }
            boolean isPatient = observation.elapsedNanos() < graceEndNanos;
            if (nodes().all().stream().noneMatch(node -> isAwaited(node, isPatient))) {
                return;
            }
        }
    }

    /** Waits until the journal meets the condition, and returns false if it has not within the timeout. */
    public boolean await(Duration timeout, Predicate<Journal> condition) throws InterruptedException {
        while (!condition.test(journal()) && observation.elapsedNanos() < timeout.toNanos()) {
            var _ = observation.advance(POLL_MILLIS);
        }
        return condition.test(journal());
    }

    private boolean isAwaited(NodeState node, boolean isPatient) {
        return !hasSent(node)
                && (node.isLive() || node.isBeingReached())
                && (node.facts().isWelcomed() || isPatient);
    }

    /** The welcome names the other nodes, and may reach the store later than the entries reach the link. */
    private boolean hasSent(NodeState node) {
        return node.facts().isWelcomed() && link.journal().isReadFrom(node.id(), depth);
    }

    /** Returns whether at least one node has sent its journal. */
    public boolean isRead() {
        return nodes().all().stream().anyMatch(this::hasSent);
    }

    /** Returns the names of the nodes that have not sent their journal. */
    public List<String> unread() {
        return nodes().all().stream()
                .filter(node -> !hasSent(node))
                .map(NodeState::name)
                .toList();
    }

    /** Returns why no node has sent its journal. */
    public String problem() {
        return LinkProblem.of(nodes())
                .orElse("The server did not send its journal in time. Check its load and the network, and try again.");
    }

    public Journal journal() {
        return link.journal();
    }

    /** Returns the entries that were written in this last part of the server's running time, whatever their dates are. */
    public Stream<JournalEntry> writtenWithin(Duration time) {
        return journal().all().filter(entry -> link.ageOf(entry).compareTo(time) <= 0);
    }

    public Nodes nodes() {
        return observation.nodes();
    }

    @Override
    public void close() {
        observation.close();
    }
}
