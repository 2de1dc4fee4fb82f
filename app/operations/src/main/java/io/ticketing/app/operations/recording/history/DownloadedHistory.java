package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.process.CleanupGuard;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.KnownNodes;
import io.ticketing.app.operations.recording.NodeHistory;
import io.ticketing.app.operations.recording.PastJournal;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.PastDownload;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The downloaded history of all nodes around one moment. It is kept in temporary files until it is closed or the
 * program exits. It can be read only once, by one thread.
 */
final class DownloadedHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadedHistory.class);
    private static final Duration REACH = Duration.ofHours(1);

    /**
     * The directories that the shutdown hook must delete, because the program does not wait for the threads that would
     * delete them.
     */
    private static final Set<Path> DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> DIRECTORIES.forEach(DownloadedHistory::delete), "history-cleanup"));
    }

    /** The share of the progress that the download stands for. Reading what it has brought takes the rest. */
    static final double DOWNLOAD_SHARE = 0.2;

    private final Path folder;
    private final CleanupGuard guard;
    private final List<NodeHistory> nodes = new ArrayList<>();
    private final MergedHistories merged = new MergedHistories(nodes);
    private final DoubleConsumer progress;
    private Journal journal = Journal.NONE;
    private long nowNanos;
    private long endNanos;

    private DownloadedHistory(Path folder, DoubleConsumer progress) {
        this.progress = progress;
        this.folder = folder;
        this.guard = CleanupGuard.start(Optional.of(folder));
        DIRECTORIES.add(folder);
    }

    /**
     * Downloads the hour before and the hour after a moment from every live node that keeps a history. This method
     * blocks.
     *
     * @param seen what the console has received itself, oldest first; it stands in for the history that a node has lost
     * @param age how long ago the moment was
     * @param maxBytes the maximum size to download from each node
     * @param progress receives the share of the work that is done, from 0 to 1, here and in {@link #record}
     * @throws IOException if any node fails, because a partial history would look complete
     */
    static DownloadedHistory of(
            ConsoleState state, List<SignalEntry> seen, Duration age, long maxBytes, DoubleConsumer progress)
            throws IOException, InterruptedException {
        return of(state, seen, age, REACH, maxBytes, progress);
    }

    /** Downloads the history that is at most {@code reach} away from a moment. Its first and last files may reach further. */
    static DownloadedHistory of(
            ConsoleState state,
            List<SignalEntry> seen,
            Duration age,
            Duration reach,
            long maxBytes,
            DoubleConsumer progress)
            throws IOException, InterruptedException {
        Target target = state.target()
                .filter(_ -> !seen.isEmpty() || state.nodes().all().stream().anyMatch(NodeState::isLive))
                .orElseThrow(() -> new ProblemException(AppProblem.of("past.unconnected")));
        ReadHistory wanted = ReadHistory.newBuilder()
                .setAgeMillis(Math.max(0, age.toMillis()))
                .setReachMillis(reach.toMillis())
                .setMaxBytes(maxBytes)
                .setNewestFormat(RecordingFormat.CURRENT.version())
                .build();
        DownloadedHistory history = new DownloadedHistory(Files.createTempDirectory("ticketing-history-"), progress);
        long nowNanos = System.nanoTime();
        history.endNanos =
                age.compareTo(reach) > 0 ? nowNanos - TimeUnit.NANOSECONDS.convert(age.minus(reach)) : nowNanos;
        history.journal = state.journal();
        try {
            history.download(target, state.nodes().all(), wanted, seen);
            return history;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            history.close();
            throw failed;
        }
    }

    private void download(Target target, List<NodeState> all, ReadHistory wanted, List<SignalEntry> seen)
            throws IOException, InterruptedException {
        Map<HostPort, List<PastDownload.Segment>> segments = new LinkedHashMap<>();
        try (SharedTunnel tunnel = SharedTunnel.join(target.tunnel())) {
            for (NodeState node : all) {
                int done = segments.size();
                segments.put(
                        node.id(),
                        node.offersHistory()
                                ? PastDownload.read(
                                        target.observerOptions(node.id(), "ticketing console, history"),
                                        tunnel.observerRoute(),
                                        wanted,
                                        folder,
                                        share -> progress.accept(DOWNLOAD_SHARE * (done + share) / all.size()))
                                : List.of());
                progress.accept(DOWNLOAD_SHARE * (segments.size() / (double) all.size()));
            }
        }
        List<SignalEntry> inReach =
                seen.stream().takeWhile(entry -> entry.atNanos() <= endNanos).toList();
        LongStream.concat(
                        segments.values().stream().flatMap(List::stream).mapToLong(PastDownload.Segment::startNanos),
                        inReach.stream().limit(1).mapToLong(SignalEntry::atNanos))
                .min()
                .ifPresent(start -> {
                    nowNanos = start;
                    segments.forEach((node, its) -> nodes.add(new NodeHistory(node, its, start, inReach)));
                });
    }

    /**
     * Returns the local monotonic instant of the entry that {@link #next} returned last, or the start of the history
     * before the first call.
     */
    long nowNanos() {
        return nowNanos;
    }

    Journal journal() {
        return journal;
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Returns the next recorded message of any node in time order, or empty at the end. */
    Optional<SignalEntry> next() throws IOException {
        Optional<SignalEntry> entry = merged.next();
        nowNanos = entry.map(SignalEntry::atNanos).orElse(nowNanos);
        return entry;
    }

    /**
     * Writes the whole history as one recording that uses this machine's clocks, with the journal of its time. The file is deleted by {@link #close}.
     */
    Path record() throws IOException, InterruptedException {
        if (isEmpty()) {
            throw new ProblemException(AppProblem.of("past.none"));
        }
        return record(List.of(), next(), Long.MAX_VALUE);
    }

    /**
     * Is like {@link #record()}, but writes only the time between two instants of the local monotonic clock. The recording
     * begins with the state that the earlier history has led to.
     */
    Path recordBetween(long fromNanos, long untilNanos) throws IOException, InterruptedException {
        KnownNodes before = new KnownNodes();
        Optional<SignalEntry> entry = next();
        for (; entry.isPresent() && entry.get().atNanos() < fromNanos; entry = next()) {
            before.accept(entry.get().node(), entry.get().signal());
        }
        if (entry.isEmpty() || nowNanos > untilNanos) {
            throw new ProblemException(AppProblem.of("past.gone"));
        }
        return record(before.entries(nowNanos), entry, untilNanos);
    }

    private Path record(List<SignalEntry> state, Optional<SignalEntry> first, long untilNanos)
            throws IOException, InterruptedException {
        Instant origin = Instant.now().minusNanos(System.nanoTime());
        Path file = folder.resolve("history.rec");
        long startNanos = nowNanos;
        try (Recorder recorder =
                Recorder.create(file, Long.MAX_VALUE, this::nowNanos, () -> origin.plusNanos(nowNanos))) {
            Journal ofItsTime = PastJournal.until(journal, endNanos);
            recorder.keepJournal(() -> ofItsTime);
            for (SignalEntry entry : state) {
                recorder.accept(entry.node(), entry.signal());
            }
            for (var entry = first; entry.isPresent() && nowNanos <= untilNanos; entry = next()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                recorder.accept(entry.get().node(), entry.get().signal());
                double written = Math.min(1, (nowNanos - startNanos) / (double) Math.max(1, endNanos - startNanos));
                progress.accept(DOWNLOAD_SHARE + (1 - DOWNLOAD_SHARE) * written);
            }
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        for (NodeHistory node : nodes) {
            node.close();
        }
        delete(folder);
        guard.close();
    }

    private static synchronized void delete(Path folder) {
        if (!DIRECTORIES.contains(folder)) {
            return;
        }
        try {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
            DIRECTORIES.remove(folder);
        } catch (IOException left) {
            LOG.warn("{} could not be deleted.", folder, left);
        }
    }
}
