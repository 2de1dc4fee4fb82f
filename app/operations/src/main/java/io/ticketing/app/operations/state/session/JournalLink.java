package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the journals of a server's nodes over the sessions that observe them. It merges what it reads, and sends
 * each written entry to every node that lacks it, also to one that connects later. This class is thread-safe, and never blocks.
 *
 * <p>A link that {@linkplain #feed feeds} a store uses a connection only after the store has taken it for one to the chosen
 * server. So another server at a node's address neither gives nor gets an entry.
 */
public final class JournalLink {
    private static final int MAX_WRITTEN = 10_000;

    private final JournalDepth depth;
    private final Supplier<byte[]> token;
    private final Optional<Candidacy> monitor;
    private final Timer timer;
    private final Supplier<ClockMapping> localClock;
    private final EntryAges ages = new EntryAges();
    private final List<Connection> connections = new ArrayList<>();
    private final Map<EntryKey, JournalEntry> written = new BoundedMap<>(MAX_WRITTEN, true);
    private Journal journal = Journal.ASKED;
    private Journal published = Journal.NONE;
    private boolean isHidden;
    private @Nullable Reader reader;

    /** The service to which the entries belong, or 0 while no node has named one. */
    private long service;

    /** What has become of a written entry. */
    public sealed interface Delivery {
        /** A connected node has not answered yet, or no node is connected. */
        record Pending() implements Delivery {}

        /** Every connected node has answered, and at least one has the entry. */
        record Stored() implements Delivery {}

        /** No connected node takes the entry. */
        record Refused(Problem problem) implements Delivery {}
    }

    /** Runs a task on another thread. */
    @FunctionalInterface
    interface Timer {
        Timer SYSTEM = (delay, task) -> CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
                .execute(Bugs.surviving("the journal", task));

        void after(Duration delay, Runnable task);
    }

    private record Reader(Store store, Target target, Store.Subscription subscription) {
        Nodes nodes() {
            ConsoleState state = store.state();
            return state.target().filter(target::equals).isPresent() ? state.nodes() : Nodes.NONE;
        }
    }

    private static final class Connection {
        private final HostPort address;
        private final NodeJournal node;
        private boolean isAccepted;

        Connection(HostPort address, NodeJournal node) {
            this.address = address;
            this.node = node;
        }
    }

    /**
     * Creates a link without sessions.
     *
     * @param token returns the monitor token or the client token for the next write, or no bytes. It must not block
     */
    public JournalLink(JournalDepth depth, Supplier<byte[]> token) {
        this(depth, token, Optional.empty(), Timer.SYSTEM, JournalLink::systemClock);
    }

    JournalLink(
            JournalDepth depth,
            Supplier<byte[]> token,
            Optional<Judge> monitor,
            Timer timer,
            Supplier<ClockMapping> localClock) {
        this.localClock = localClock;
        this.depth = depth;
        this.token = token;
        this.monitor = monitor.map(Candidacy::new);
        this.timer = timer;
    }

    /**
     * Creates a link that reads everything. While its monitor is the {@linkplain #claim judge}, it also gives each node the
     * entries that only other nodes have.
     */
    public static JournalLink ofMonitor(Judge own, Supplier<byte[]> monitorToken) {
        return new JournalLink(
                JournalDepth.JOURNAL_DEPTH_EVERYTHING,
                monitorToken,
                Optional.of(own),
                Timer.SYSTEM,
                JournalLink::systemClock);
    }

    private static ClockMapping systemClock() {
        return new ClockMapping(System.nanoTime(), System.currentTimeMillis());
    }

    /**
     * Asks the nodes for the right to write, or keeps it. A monitor calls this every second. Returns false while it stands by
     * for another monitor, and the link then tries each write only once.
     */
    public synchronized boolean claim(long nowNanos) {
        Candidacy candidacy = monitor.orElseThrow();
        candidacy.follow(
                accepted().stream()
                        .filter(node -> node.depth().isPresent())
                        .map(NodeJournal::judge)
                        .toList(),
                nowNanos);
        if (candidacy.standsBy()) {
            written.clear();
            accepted().forEach(NodeJournal::dropOwn);
        } else {
            accepted().forEach(NodeJournal::renewClaim);
        }
        proceed();
        return !candidacy.standsBy();
    }

    private boolean standsBy() {
        return monitor.filter(Candidacy::standsBy).isPresent();
    }

    private Optional<Judge> chosenJudge() {
        return Candidacy.chosenAmong(
                accepted().stream().flatMap(node -> node.judge().stream()).toList());
    }

    /** Keeps the journal in the state of this store, which must already have chosen the target, instead of any earlier one. */
    public synchronized void feed(Store store, Target target) {
        close();
        reader = new Reader(store, target, store.listen((_, _) -> noticeVerdicts()));
        published = Journal.NONE;
        proceed();
    }

    /** A listener of the store must not dispatch, because a store without a thread would nest that step in the present one. */
    private synchronized void noticeVerdicts() {
        if (isHidden != shouldHide() || connections.stream().anyMatch(this::canBeAccepted)) {
            timer.after(Duration.ZERO, this::proceed);
        }
    }

    /** Returns an opener whose sessions are all attached to this link. */
    public ObserveOnlyConnections.SessionOpener around(ObserveOnlyConnections.SessionOpener network) {
        return (node, subscription, signals) -> attach(node, network.observe(node, subscription, signals));
    }

    /** Uses the session with the node at this observer address until it ends, and returns it. */
    public ObserverSession attach(HostPort node, ObserverSession session) {
        JournalSession.of(session).readJournal(depth, new Listener(node, JournalSession.of(session)));
        return session;
    }

    /** Returns what has been read. It may be ahead of the store's state. */
    public synchronized Journal journal() {
        return isHidden ? Journal.NONE : journal;
    }

    /** Returns for how long running nodes have kept an entry of the {@link #journal}. No wall clock has a part in that. */
    public synchronized Duration ageOf(JournalEntry entry) {
        return ages.of(entry);
    }

    /**
     * Sends these entries to every node, now or when it connects. A later version takes the place of an unsent one. While the
     * store shows another server, the entries are about that one, and are dropped.
     */
    public synchronized void write(Collection<JournalEntry> entries) {
        if (standsBy()) {
            // The write would take a seat that is free or only a built-in monitor's, and keep the judge out of it.
            accepted().stream()
                    .filter(node ->
                            node.judge().filter(monitor.orElseThrow()::yieldsTo).isPresent())
                    .forEach(node -> node.sendOnce(
                            entries, token.get(), monitor.orElseThrow().own()));
        } else if (!shouldHide()) {
            for (JournalEntry entry : entries) {
                // A node that connects later would take an old diagnosis for a new one.
                if (!entry.hasDiagnosis()) {
                    written.merge(
                            EntryKey.of(entry),
                            entry,
                            (known, next) -> JournalRules.replaces(next, known) ? next : known);
                }
                accepted().forEach(node -> node.offer(entry));
            }
        }
        proceed();
    }

    /** Stops offering a written entry to the nodes. One that is on its way may still arrive. */
    public synchronized void withdraw(JournalEntry entry) {
        written.remove(EntryKey.of(entry));
        accepted().forEach(node -> node.withdraw(EntryKey.of(entry)));
    }

    /** Returns what has become of the last written version of an entry. */
    public synchronized Delivery deliveryOf(JournalEntry entry) {
        List<NodeJournal> nodes = accepted();
        if (nodes.isEmpty() || nodes.stream().anyMatch(node -> node.awaits(entry))) {
            return new Delivery.Pending();
        }
        if (nodes.stream().anyMatch(node -> node.has(entry))) {
            return new Delivery.Stored();
        }
        return new Delivery.Refused(nodes.getFirst().refusalOf(entry).orElseThrow());
    }

    /** Returns why a connected node has refused the last write. */
    public synchronized Optional<Problem> problem() {
        return accepted().stream().flatMap(node -> node.problem().stream()).findFirst();
    }

    /** Stops following the store. Close the sessions first. */
    public synchronized void close() {
        if (reader != null) {
            reader.subscription().close();
        }
    }

    private List<NodeJournal> accepted() {
        return connections.stream()
                .filter(connection -> connection.isAccepted)
                .map(connection -> connection.node)
                .toList();
    }

    private boolean shouldHide() {
        return reader != null && reader.nodes().showsNothingOfChosen();
    }

    private boolean canBeAccepted(Connection connection) {
        return !connection.isAccepted
                && (reader == null || reader.nodes().isChosenAt(connection.address, connection.node.serverId()));
    }

    /** Takes in the connections that the store has accepted, hands it the journal, and sends what the nodes lack. */
    private synchronized void proceed() {
        for (Connection connection : connections) {
            if (canBeAccepted(connection)) {
                noteService(connection.node.service());
                connection.isAccepted = true;
                written.values().forEach(connection.node::offer);
                merge(connection, connection.node.entries(), true);
            }
        }
        followJudge();
        followClock();
        isHidden = shouldHide();
        if (reader != null && !published.equals(journal())) {
            published = journal();
            reader.store().dispatch(new Action.JournalRead(reader.target(), published));
        }
        byte[] present = token.get();
        accepted().stream().filter(this::mayWriteTo).forEach(node -> node.send(present, monitor.map(Candidacy::own)));
    }

    private boolean mayWriteTo(NodeJournal node) {
        return monitor.stream()
                .allMatch(own ->
                        !own.standsBy() && node.judge().filter(own::yieldsTo).isEmpty());
    }

    private void merge(Connection from, Collection<JournalEntry> entries, boolean mayHaveCompleted) {
        NodeJournal node = from.node;
        journal = journal.with(entries);
        entries.forEach(entry -> ages.arrivalOf(entry).ifPresent(nanos -> journal = journal.withArrival(entry, nanos)));
        if (mayHaveCompleted) {
            node.depth().ifPresent(read -> journal = journal.withDepth(from.address, read));
        }
        if (monitor.isPresent()) {
            // What has reached one node goes to the others as a copy, which keeps its sender.
            entries.forEach(entry -> written.computeIfPresent(
                    EntryKey.of(entry), (_, own) -> JournalRules.replaces(own, entry) ? own : null));
            accepted().stream()
                    .filter(NodeJournal::isFullyRead)
                    .forEach(other -> entries.forEach(
                            entry -> journal.find(EntryKey.of(entry)).ifPresent(other::offerCopy)));
            if (mayHaveCompleted && node.isFullyRead()) {
                journal.all().forEach(node::offerCopy);
            }
        }
    }

    /** If another service has taken the place of the one before, what was known becomes its past. */
    private void noteService(long next) {
        if (next == 0
                || next == service
                || accepted().stream().anyMatch(node -> service != 0 && node.service() == service)) {
            return;
        }
        if (service != 0) {
            List<JournalEntry> unsent = pastOf(written.values().stream());
            written.clear();
            unsent.forEach(entry -> written.put(EntryKey.of(entry), entry));
            journal = journal.without(journal.all().map(EntryKey::of).collect(Collectors.toSet()))
                    .with(pastOf(journal.all()));
        }
        service = next;
    }

    private static List<JournalEntry> pastOf(Stream<JournalEntry> entries) {
        return entries.flatMap(entry -> JournalRules.asPast(entry).stream()).toList();
    }

    /** A node that the judge cannot reach still has the diagnosis of the one before, and may have been read last. */
    private void followJudge() {
        Optional<Judge> judge = chosenJudge();
        List<JournalEntry> diagnoses = journal.of(JournalEntry.KindCase.DIAGNOSIS).values().stream()
                .flatMap(shown -> accepted().stream().flatMap(node -> node.find(EntryKey.of(shown)).stream()))
                .filter(entry -> judge.map(Judge::getId)
                        .equals(Optional.of(entry.getDiagnosis().getJudge())))
                .toList();
        journal = journal.withJudge(judge).with(diagnoses);
    }

    private void followClock() {
        List<ClockMapping> clocks =
                accepted().stream().flatMap(node -> node.clock().stream()).toList();
        ServiceClock.medianOf(clocks, localClock.get())
                .filter(next -> !journal.hasClock() || ServiceClock.replaces(next, journal.clock()))
                .ifPresent(next -> journal = journal.withClock(next));
    }

    private void forgetExpired() {
        Set<EntryKey> expired = ages.takeExpired();
        journal = journal.without(expired);
        for (EntryKey key : expired) {
            written.remove(key);
            connections.forEach(connection -> connection.node.forget(key));
        }
    }

    private synchronized void endRest(NodeJournal node) {
        node.endRest();
        proceed();
    }

    private final class Listener implements JournalSession.Listener {
        private static final Duration REST = Duration.ofSeconds(1);

        private final HostPort address;
        private final JournalSession session;
        private @Nullable Connection current;

        Listener(HostPort address, JournalSession session) {
            this.address = address;
            this.session = session;
        }

        @Override
        public void connected(Welcome welcome) {
            synchronized (JournalLink.this) {
                disconnected();
                current = new Connection(address, new NodeJournal(session, welcome, ages));
                connections.add(current);
                proceed();
            }
        }

        @Override
        public void read(JournalPart part, long asOfNanos) {
            synchronized (JournalLink.this) {
                if (current != null) {
                    ages.read(part, asOfNanos);
                    current.node.read(part, asOfNanos);
                    if (current.isAccepted) {
                        merge(current, part.getEntriesList(), part.hasCompletes());
                    }
                    forgetExpired();
                    proceed();
                }
            }
        }

        @Override
        public void answered(JournalReceipt receipt) {
            synchronized (JournalLink.this) {
                if (current != null) {
                    NodeJournal node = current.node;
                    if (node.answered(receipt)) {
                        timer.after(REST, () -> endRest(node));
                    }
                    proceed();
                }
            }
        }

        @Override
        public void disconnected() {
            synchronized (JournalLink.this) {
                if (connections.remove(current) && journal.judge().isPresent()) {
                    // A session may be closed by a listener of the store, which must not dispatch.
                    timer.after(Duration.ZERO, JournalLink.this::proceed);
                }
                current = null;
            }
        }
    }
}
