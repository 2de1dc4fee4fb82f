package io.ticketing.server.journal;

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.net.FailureLog;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The journal of one server or relay, with its threads and the entries that the process writes itself. Thread-safe. */
public final class ServerJournal implements AutoCloseable {
    private static final String DIRECTORY = "journal";
    private static final long TICK_MILLIS = 500;
    private static final long LAST_WRITE_SECONDS = 3;

    /** The journal takes at most this part of a small heap, because the locks matter more. */
    private static final int HEAP_PARTS = 6;

    private final ScheduledThreadPoolExecutor thread = threadNamed("ticketing-journal");
    private final ScheduledThreadPoolExecutor diskThread = threadNamed("ticketing-journal-disk");
    private final Clocks clocks;
    private final FailureLog failures;
    private final JournalService service;
    private final OwnEntries entries;
    private final List<Table> tables = new CopyOnWriteArrayList<>();

    private record Table(LockSource source, NodeRecorder recorder, AtomicBoolean isSampling) {}

    /**
     * Creates a journal, which starts no thread before it is used.
     *
     * @param history the history's directory, or empty to keep the journal only in memory
     * @param dataDirectory the server's data directory, if it has one, which the journal never creates
     * @param serviceId gives the {@link ServiceId} when the journal is first used
     */
    public ServerJournal(
            JournalAccess access,
            Optional<Path> history,
            Optional<Path> dataDirectory,
            LongSupplier serviceId,
            String version,
            Clocks clocks) {
        this.clocks = clocks;
        this.failures = new FailureLog(
                LoggerFactory.getLogger(ServerJournal.class),
                clocks.nanoTime(),
                "An internal error may have cost the journal an entry. Locks are not affected.");
        long maxBytes = Runtime.getRuntime().maxMemory() / HEAP_PARTS;
        Optional<JournalDirectory> directory = history.map(path -> new JournalDirectory(
                path.resolve(DIRECTORY), dataDirectory, disk -> disk.toFile().getUsableSpace()));
        JournalService created = new JournalService(
                access,
                maxBytes,
                clocks,
                task -> thread.execute(() -> surviving(task)),
                directory,
                serviceId,
                diskThread);
        this.service = created;
        String processId = Long.toUnsignedString(new SecureRandom().nextLong(), 36);
        this.entries = new OwnEntries(processId, version, clocks, entry -> created.add(List.of(entry)));
    }

    /** The thread starts with its first task. Tasks that come after the shutdown are dropped. */
    private static ScheduledThreadPoolExecutor threadNamed(String name) {
        return new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    }

    public JournalService service() {
        return service;
    }

    /**
     * Takes the minutes, the changes of leader, the releases and the clients of this lock table from now on.
     *
     * @param raftState is called on the table's thread
     */
    public void watch(LockSource table, Supplier<NodeFigures.Builder> raftState, int slot) {
        SeenReleases releases = new SeenReleases(table.connections());
        NodeRecorder recorder = new NodeRecorder(table, raftState, slot, clocks, entries);
        service.addWitness(releases);
        table.execute(() -> {
            table.watch(releases);
            table.watch(service.clients());
            table.watch(recorder);
            recorder.sample();
        });
        tables.add(new Table(table, recorder, new AtomicBoolean()));
    }

    /** Samples the lock tables at once, as a simulation needs it after each period. Call it on the tables' thread. */
    public void sampleNow() {
        tables.forEach(table -> table.recorder().sample());
    }

    /** Notes the start of the node with this slot, and begins the periodic work. */
    public void start(int slot) {
        entries.change(NodeChange.NODE_CHANGE_STARTED, slot, 0);
        Runnable tick = this::tick;
        var _ = thread.scheduleWithFixedDelay(() -> surviving(tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Adds entries as they are, without asking for a token. */
    public void add(List<JournalEntry> added) {
        service.add(List.copyOf(added));
    }

    private void tick() {
        for (Table table : tables) {
            // A lock table whose thread hangs gets no pile of requests.
            if (table.isSampling().compareAndSet(false, true)) {
                onTable(table, () -> {
                    table.isSampling().set(false);
                    if (tables.contains(table)) {
                        table.recorder().sample();
                    }
                });
            }
        }
        service.tick();
    }

    /** Writes the unfinished minutes, and waits a second at most for the lock tables' thread to do so. */
    public void stopWatching() {
        List<Table> watched = List.copyOf(tables);
        tables.clear();
        CountDownLatch stopped = new CountDownLatch(watched.size());
        watched.forEach(table -> onTable(table, () -> {
            table.recorder().stop();
            stopped.countDown();
        }));
        await(stopped, 1);
    }

    private static void onTable(Table table, Runnable task) {
        try {
            table.source().execute(task);
        } catch (RejectedExecutionException _) {
            // The table's thread has ended, and so does the process.
        }
    }

    private void surviving(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | AssertionError | StackOverflowError | OutOfMemoryError bug) {
            failures.report(bug);
        }
    }

    /** Saves what is left, and waits a few seconds at most for that. */
    @Override
    public void close() {
        if (!thread.isShutdown()) {
            CountDownLatch closed = new CountDownLatch(1);
            service.close(closed::countDown);
            await(closed, LAST_WRITE_SECONDS);
            thread.shutdown();
            diskThread.shutdown();
        }
    }

    private static void await(CountDownLatch done, long seconds) {
        try {
            var _ = done.await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
