package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.OutageLog;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Archives the lock events that the console receives, in the file format of {@code ticketing record}, on a background
 * thread. If the disk cannot keep up, some events are not archived, so that the event list in memory never waits for
 * the disk.
 */
public final class DiskArchive implements Archive, AutoCloseable {
    private static final int MAX_WAITING = 2_000;
    private static final long POLL_MILLIS = 200;

    private final ArchiveWriter files;
    private final BlockingQueue<Report> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final ExecutorService searcher = new SerialExecutor("console-archive-search");
    private final AtomicInteger newestSearch = new AtomicInteger();
    private final Store.Subscription subscription;
    private final Thread writer;
    /** The files of the current server's tunnel. */
    private volatile ArchiveDirectory directory;

    private volatile long limitBytes;
    private volatile boolean isClosed;

    /** Accessed only on the thread that updates the console's state. */
    private OutageLog outages = OutageLog.NONE;

    private Tunnel tunnel = Tunnel.NONE;

    /**
     * An item that waits to be written to the archive: either a batch of a node's events, or one of the two entries
     * that store an outage.
     */
    private record Report(ArchiveDirectory directory, HostPort node, Signal signal) {}

    /**
     * Subscribes to changes of the console's state. Nothing is archived until {@link #setLimit} is called.
     *
     * @param directory the archive's directory, which need not exist yet
     * @param nanoTime the monotonic clock that the store uses
     * @param problems called on a thread of the archive, once each time writing starts to fail
     */
    public DiskArchive(
            Store store, Path directory, LongSupplier nanoTime, InstantSource wall, Consumer<Problem> problems) {
        this.directory = new ArchiveDirectory(directory);
        this.files = new ArchiveWriter(
                this.directory,
                nanoTime,
                wall,
                (path, limit) -> Recorder.create(path, limit, nanoTime, wall),
                problems);
        this.subscription = store.listen(this::onStep);
        this.writer = Thread.ofPlatform().name("console-archive").daemon().start(this::write);
    }

    private void onStep(ConsoleState state, Changes changes) {
        Tunnel now = state.target().map(Target::tunnel).orElse(tunnel);
        if (!now.equals(tunnel)) {
            tunnel = now;
            directory = directory.behind(now);
        }
        List<Outage> news = state.outages().since(outages);
        outages = state.outages();
        if (limitBytes > 0 && !news.isEmpty()) {
            HostPort node = state.nodes().source().orElseGet(state.nodes().all().getFirst()::id);
            news.forEach(outage -> StoredOutages.signals(node, outage)
                    .forEach(signal -> waiting.offer(new Report(directory, node, signal))));
        }
        if (limitBytes > 0 && !changes.events().isEmpty()) {
            Signal.Events events = new Signal.Events(changes.events(), changes.missedEvents());
            state.nodes().source().ifPresent(node -> waiting.offer(new Report(directory, node, events)));
        }
    }

    private void write() {
        try {
            while (!isClosed || !waiting.isEmpty()) {
                Report report = waiting.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                files.limit(limitBytes);
                if (report != null) {
                    files.moveTo(report.directory());
                    files.accept(report.node(), report.signal());
                }
                files.tick();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        files.end();
    }

    @Override
    public void setLimit(long nextLimitBytes) {
        limitBytes = nextLimitBytes;
    }

    @Override
    public Path folder() {
        return directory.path();
    }

    @Override
    public void find(ArchiveQuery query, int max, Consumer<SearchResult> found) {
        int mine = newestSearch.incrementAndGet();
        searcher.execute(() -> {
            SearchResult answer = new ArchiveSearch(query, max, () -> mine == newestSearch.get()).run(directory);
            if (mine == newestSearch.get()) {
                found.accept(answer);
            }
        });
    }

    @Override
    public List<Problem> read(ArchiveQuery query, LineConsumer consumer, CancellationCheck check) throws IOException {
        return new ArchiveReader(query, consumer, check).readAll(directory);
    }

    /** Stops archiving, and waits up to two seconds for the pending events to be written. */
    @Override
    public void close() {
        subscription.close();
        isClosed = true;
        newestSearch.incrementAndGet();
        searcher.shutdown();
        try {
            writer.join(TimeUnit.SECONDS.toMillis(2));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
