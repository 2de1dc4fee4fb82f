package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the journals of a server's nodes over the sessions that observe them. It merges what it reads, and sends
 * each written entry to every node that lacks it, also to one that connects later. This class is thread-safe, and never blocks.
 */
public final class JournalLink {
    private static final int MAX_WRITTEN = 10_000;

    /** Readers keep what they have decoded while the clock stays the same, so it does not follow each small difference. */
    private static final long CLOCK_TOLERANCE_MILLIS = TimeUnit.SECONDS.toMillis(1);

    private final JournalDepth depth;
    private final Supplier<byte[]> token;
    private final Map<HostPort, NodeJournal> nodes = new LinkedHashMap<>();
    private final Map<EntryKey, JournalEntry> written = new BoundedMap<>(MAX_WRITTEN, true);
    private Journal journal = Journal.ASKED;
    private Consumer<Journal> reader = _ -> {};
    private @Nullable NodeJournal timekeeper;

    /** What has become of a written entry. */
    public sealed interface Delivery {
        /** A connected node has not answered yet, or no node is connected. */
        record Pending() implements Delivery {}

        /** Every connected node has answered, and at least one has the entry. */
        record Stored() implements Delivery {}

        /** No connected node takes the entry. */
        record Refused(Problem problem) implements Delivery {}
    }

    /**
     * Creates a link without sessions.
     *
     * @param token returns the monitor token or the client token for the next write, or no bytes
     */
    public JournalLink(JournalDepth depth, Supplier<byte[]> token) {
        this.depth = depth;
        this.token = token;
    }

    /** Keeps the journal in the state of this store, which must already have chosen the target. */
    public synchronized void feed(Store store, Target target) {
        reader = next -> store.dispatch(new Action.JournalRead(target, next));
        reader.accept(journal);
    }

    /** Returns an opener whose sessions are all attached to this link. */
    public ObserveOnlyConnections.SessionOpener around(ObserveOnlyConnections.SessionOpener network) {
        return (node, subscription, signals) -> attach(node, network.observe(node, subscription, signals));
    }

    /** Uses the session with the node at this observer address until it ends, and returns it. */
    public ObserverSession attach(HostPort node, ObserverSession session) {
        NodeJournal added = new NodeJournal(JournalSession.of(session));
        synchronized (this) {
            nodes.put(node, added);
        }
        JournalSession.of(session).readJournal(depth, new Listener(node, added));
        return session;
    }

    /** Returns what has been read. It may be ahead of the store's state. */
    public synchronized Journal journal() {
        return journal;
    }

    /** Sends these entries to every node, now or when it connects. A later version takes the place of an unsent one. */
    public synchronized void write(Collection<JournalEntry> entries) {
        for (JournalEntry entry : entries) {
            written.merge(
                    EntryKey.of(entry), entry, (known, next) -> JournalRules.replaces(next, known) ? next : known);
        }
        nodes.values().forEach(this::send);
    }

    /** Returns what has become of the last written version of an entry. */
    public synchronized Delivery deliveryOf(JournalEntry entry) {
        List<NodeJournal> connected =
                nodes.values().stream().filter(NodeJournal::isConnected).toList();
        if (connected.isEmpty() || connected.stream().anyMatch(node -> node.awaits(entry))) {
            return new Delivery.Pending();
        }
        if (connected.stream().anyMatch(node -> node.has(entry))) {
            return new Delivery.Stored();
        }
        Optional<Problem> refusal = connected.stream()
                .flatMap(node -> node.refusalOf(entry).stream())
                .findFirst();
        return new Delivery.Refused(refusal.orElseGet(() -> AppProblem.of("journal.none")));
    }

    private void send(NodeJournal node) {
        node.send(written.values(), token);
    }

    /** The nodes' clocks differ a little, so one node gives the time for as long as it is connected. */
    private Journal withClockOf(NodeJournal node, ClockMapping next) {
        if (timekeeper == null || !timekeeper.isConnected()) {
            timekeeper = node;
        }
        long differenceMillis = Math.abs(journal.clock().wallMillisAt(next.nowNanos()) - next.nowWallMillis());
        return node.equals(timekeeper) && differenceMillis > CLOCK_TOLERANCE_MILLIS ? journal.withClock(next) : journal;
    }

    private final class Listener implements JournalSession.Listener {
        private final HostPort address;
        private final NodeJournal node;

        Listener(HostPort address, NodeJournal node) {
            this.address = address;
            this.node = node;
        }

        @Override
        public void connected(Welcome welcome) {
            synchronized (JournalLink.this) {
                node.connected(welcome.hasJournal());
            }
        }

        @Override
        public void read(JournalPart part, long asOfNanos) {
            synchronized (JournalLink.this) {
                node.read(part);
                Journal next = withClockOf(
                                node,
                                new ClockMapping(asOfNanos, part.getClock().getWallMillis()))
                        .with(part.getEntriesList());
                next = part.hasCompletes() ? next.withDepth(address, part.getCompletes()) : next;
                if (!next.equals(journal)) {
                    journal = next;
                    reader.accept(next);
                }
                send(node);
            }
        }

        @Override
        public void answered(JournalReceipt receipt) {
            synchronized (JournalLink.this) {
                if (node.answered(receipt)) {
                    send(node);
                }
            }
        }

        @Override
        public void disconnected() {
            synchronized (JournalLink.this) {
                node.disconnected();
            }
        }
    }
}
