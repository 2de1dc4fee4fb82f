package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.journal.SimulatedJournalNode;
import io.ticketing.server.loop.Clocks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Real journals of nodes and real links to them, joined by a simulated network. All of it runs on the test's thread in
 * virtual time, and only while {@link #pass} does. Every node and every program has a wall clock of its own.
 */
public final class JournalNetwork implements AutoCloseable {
    public static final long START_MILLIS =
            Instant.parse("2027-01-04T12:00:00Z").toEpochMilli();

    private static final Duration TICK = Duration.ofMillis(500);
    private static final int MAX_DELAY_MILLIS = 30;

    /** Each end notices a cut connection within this time. */
    private static final int SILENCE_MILLIS = 10_000;

    private final Path disks;
    private final Random random;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));
    private long nowNanos;
    private long count;

    private record Task(long dueNanos, long number, Runnable work) {}

    /** Starts the nodes of one service, with their disks in this directory. */
    public JournalNetwork(Path disks, int size, Random random) {
        this.disks = disks;
        this.random = random;
        for (int slot = 0; slot < size; slot++) {
            nodes.add(new Node(slot));
        }
        nodes.forEach(Node::start);
        every(TICK, () -> {
            nodes.stream().filter(Node::isUp).forEach(node -> node.process.tick());
            programs.forEach(program -> program.sessions.forEach(Session::dial));
        });
    }

    /** Returns the monotonic clock of all programs. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Returns the time of a clock that is right. */
    public long trueMillis() {
        return START_MILLIS + TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }

    public List<Node> nodes() {
        return nodes;
    }

    public void every(Duration period, Runnable work) {
        at(nowNanos + period.toNanos(), () -> {
            work.run();
            every(period, work);
        });
    }

    private void at(long dueNanos, Runnable work) {
        tasks.add(new Task(dueNanos, count++, work));
    }

    public void pass(Duration time) {
        long endNanos = nowNanos + time.toNanos();
        while (tasks.element().dueNanos() <= endNanos) {
            Task next = tasks.remove();
            nowNanos = Math.max(nowNanos, next.dueNanos());
            next.work().run();
        }
        nowNanos = endNanos;
    }

    /** Lets a long time go by in which periodic work is done only once. */
    public void skip(Duration time) {
        nowNanos += time.toNanos();
        pass(TICK);
    }

    /** Starts a reader or a console on this host. */
    public Program open(String host, JournalDepth depth) {
        return new Program(host, depth, Optional.empty());
    }

    /** Starts a monitor on this host. It writes only what the test gives its link. */
    public Program openMonitor(String host, Judge identity) {
        return new Program(host, JournalDepth.JOURNAL_DEPTH_EVERYTHING, Optional.of(identity));
    }

    @Override
    public void close() {
        nodes.forEach(Node::kill);
    }

    /** A node, across its restarts. */
    public final class Node {
        private final int slot;
        private Path disk = newDisk();
        private long service = 1;
        private long aheadMillis;
        private long starts;
        private SimulatedJournalNode process;

        private Node(int slot) {
            this.slot = slot;
        }

        private Path newDisk() {
            return disks.resolve("disk-" + count++);
        }

        public boolean isUp() {
            return process != null;
        }

        /** Returns the running process. */
        public SimulatedJournalNode process() {
            return process;
        }

        public List<JournalEntry> entriesOnDisk() {
            return SimulatedJournalNode.entriesOn(disk);
        }

        public void setClock(Duration ahead) {
            aheadMillis = ahead.toMillis();
        }

        public void start() {
            if (!isUp()) {
                long startNanos = nowNanos;
                long start = ++starts;
                Clocks clocks =
                        new Clocks(() -> nowNanos - startNanos, () -> Instant.ofEpochMilli(trueMillis() + aheadMillis));
                process = new SimulatedJournalNode(
                        disk,
                        service,
                        clocks,
                        work -> at(nowNanos, () -> {
                            if (isUp() && starts == start) {
                                work.run();
                            }
                        }));
            }
        }

        public void kill() {
            if (isUp()) {
                programs.forEach(program -> program.sessions.get(slot).breakOff(MAX_DELAY_MILLIS));
                process.kill();
                process = null;
            }
        }

        /** Kills the node, and gives it an empty disk. */
        public void loseDisk() {
            kill();
            disk = newDisk();
        }

        /** Kills the node. What starts at its address and with its disk is then a node of this service. */
        public void handTo(long otherService) {
            kill();
            service = otherService;
        }
    }

    /** A program with a link to all nodes. */
    public final class Program implements AutoCloseable {
        private final String host;
        private final JournalLink link;
        private final List<Session> sessions = new ArrayList<>();
        private long aheadMillis;

        private Program(String host, JournalDepth depth, Optional<Judge> identity) {
            this.host = host;
            link = new JournalLink(
                    depth,
                    () -> new byte[0],
                    identity,
                    (delay, work) -> at(nowNanos + delay.toNanos(), work),
                    this::clock);
            for (Node node : nodes) {
                sessions.add(new Session(this, node));
                var _ = link.attach(new HostPort("node" + node.slot, 5325), sessions.getLast());
            }
            programs.add(this);
        }

        public JournalLink link() {
            return link;
        }

        /** Returns the program's own clocks. */
        public ClockMapping clock() {
            return new ClockMapping(nowNanos, trueMillis() + aheadMillis);
        }

        public void setClock(Duration ahead) {
            aheadMillis = ahead.toMillis();
        }

        /** Loses all messages between this program and the node from now on. */
        public void cut(Node node) {
            sessions.get(node.slot).isCut = true;
            sessions.get(node.slot).breakOff(SILENCE_MILLIS);
        }

        public void heal() {
            sessions.forEach(session -> session.isCut = false);
        }

        @Override
        public void close() {
            programs.remove(this);
            sessions.forEach(Session::close);
        }
    }

    /** The connections of one program to one node. */
    private final class Session implements ObserverSession, JournalSession {
        private final Program program;
        private final Node node;
        private JournalDepth depth;
        private Listener listener;
        private boolean isCut;
        private Wire wire;

        Session(Program program, Node node) {
            this.program = program;
            this.node = node;
        }

        void dial() {
            if (wire == null && !isCut && node.isUp()) {
                Wire next = new Wire();
                wire = next;
                next.port = node.process.accept(program.host, reply -> receive(next, reply));
                Welcome welcome = Welcome.newBuilder()
                        .setServerId(node.slot + "-" + node.starts)
                        .setService(node.service)
                        .setSlot(node.slot)
                        .setJournal(JournalInfo.newBuilder().setTakesNotes(true))
                        .build();
                next.send(() -> {
                    next.send(() -> next.port.read(depth));
                    listener.connected(welcome);
                });
            }
        }

        private void receive(Wire from, ObserverReply reply) {
            long madeNanos = nowNanos;
            from.send(() -> {
                if (reply.hasJournal()) {
                    listener.read(reply.getJournal(), madeNanos);
                } else {
                    listener.answered(reply.getReceipt());
                }
            });
        }

        void breakOff(int noticedWithinMillis) {
            Wire broken = wire;
            if (broken != null && !broken.isBroken) {
                broken.isBroken = true;
                at(nowNanos + delayNanos(noticedWithinMillis), broken.port::close);
                at(nowNanos + delayNanos(noticedWithinMillis), () -> {
                    wire = null;
                    listener.disconnected();
                });
            }
        }

        @Override
        public void readJournal(JournalDepth wanted, Listener next) {
            depth = wanted;
            listener = next;
        }

        @Override
        public void writeJournal(WriteJournal write, byte[] token) {
            Wire current = wire;
            current.send(() -> current.port.write(write));
        }

        @Override
        public void subscribe(ObserverSubscription subscription) {}

        @Override
        public void close() {
            breakOff(MAX_DELAY_MILLIS);
        }
    }

    /** One connection, which keeps the order of its messages. */
    private final class Wire {
        private SimulatedJournalNode.Port port;
        private boolean isBroken;
        private long lastNanos;

        void send(Runnable arrival) {
            lastNanos = Math.max(lastNanos, nowNanos + delayNanos(MAX_DELAY_MILLIS));
            at(lastNanos, () -> {
                if (!isBroken) {
                    arrival.run();
                }
            });
        }
    }

    private long delayNanos(int maxMillis) {
        return TimeUnit.MILLISECONDS.toNanos(1 + random.nextInt(maxMillis));
    }
}
