package io.ticketing.observer;

import io.ticketing.net.Route;
import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleConsumer;

/**
 * Downloads the history that one server has recorded of its locks into files, over a separate connection. See
 * {@code docs/observer.md}.
 */
public final class PastDownload {
    /**
     * How far a download may exceed the requested size. The server always sends the whole segment that contains the
     * requested moment, and no segment is larger than this.
     */
    private static final long MAX_SEGMENT_BYTES = 512L * 1024 * 1024;

    private static final int MAX_SEGMENTS = 1_000;

    /** The statistics are read only for their clock. A busy machine may have read the welcome seconds late. */
    private static final int FIGURES_EVERY_MILLIS = 250;

    private final ObserverOptions options;
    private final ReadHistory wanted;
    private final Path folder;
    private final CompletableFuture<Welcome> welcome = new CompletableFuture<>();
    private final CompletableFuture<List<Segment>> result = new CompletableFuture<>();
    private final DoubleConsumer progress;

    /** The segments so far, with their starts on the server's clock. */
    private final List<Segment> segments = new ArrayList<>();

    private final AtomicLong bytes = new AtomicLong();
    private long clockOffsetNanos;
    private long askedNanos;

    /**
     * One downloaded part of the server's history, which is a recording file.
     *
     * @param startNanos when the recording begins, by the local monotonic clock
     */
    public record Segment(Path file, long startNanos) {}

    private PastDownload(ObserverOptions options, ReadHistory wanted, Path folder, DoubleConsumer progress) {
        this.progress = progress;
        this.options = options;
        this.wanted = wanted;
        this.folder = folder;
    }

    /**
     * Downloads the requested history, and blocks until it is complete.
     *
     * @param wanted the request, whose {@code newest_format} must be at least 2
     * @param folder the directory that gets a new file for each segment; the caller deletes these files
     * @return the segments, oldest first; empty if the server keeps no history
     * @throws IOException if the server refuses, the connection is lost, nothing arrives within the handshake timeout,
     *     or a file cannot be written
     */
    public static List<Segment> read(ObserverOptions options, ReadHistory wanted, Path folder)
            throws IOException, InterruptedException {
        return read(options, Route.DIRECT, wanted, folder);
    }

    /**
     * Downloads the history like {@link #read(ObserverOptions, ReadHistory, Path)}, from a server that is reached along
     * the route.
     */
    public static List<Segment> read(ObserverOptions options, Route route, ReadHistory wanted, Path folder)
            throws IOException, InterruptedException {
        return read(options, route, wanted, folder, share -> {});
    }

    /**
     * Downloads the history like {@link #read(ObserverOptions, Route, ReadHistory, Path)}.
     *
     * @param progress is told, on the connection's thread, which share of the requested time has arrived, from 0 to 1
     */
    public static List<Segment> read(
            ObserverOptions options, Route route, ReadHistory wanted, Path folder, DoubleConsumer progress)
            throws IOException, InterruptedException {
        PastDownload download = new PastDownload(options, wanted, folder, progress);
        try (ObserverClient client = ObserverClient.start(
                options,
                route,
                ObserverSubscription.figuresOnly(FIGURES_EVERY_MILLIS),
                download::onSignal,
                keys -> {})) {
            if (!download.await(download.welcome).getKeepsHistory()) {
                return List.of();
            }
            client.readHistory(wanted, download::onPart);
            return download.await(download.result);
        }
    }

    private <T> T await(CompletableFuture<T> answer) throws IOException, InterruptedException {
        while (true) {
            long before = bytes.get();
            try {
                return answer.get(options.handshakeTimeout().toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException failed) {
                throw new ProblemException(Problem.from(failed), failed);
            } catch (TimeoutException slow) {
                if (bytes.get() == before) {
                    throw new ProblemException(Problem.of("history.stalled", options.address()), slow);
                }
            }
        }
    }

    private void onSignal(Signal signal) {
        if (signal instanceof Signal.Connected connected) {
            askedNanos = connected.welcome().getClock().getMonotonicNanos();
            clockOffsetNanos = options.nanoTime().getAsLong() - askedNanos;
            welcome.complete(connected.welcome());
        } else if (signal instanceof Signal.Figures figures) {
            clockOffsetNanos =
                    figures.asOfNanos() - figures.figures().getClock().getMonotonicNanos();
        } else if (signal instanceof Signal.Lost lost) {
            fail(lost.problem());
        } else if (signal instanceof Signal.Refused refused) {
            fail(refused.problem());
        }
    }

    private void onPart(HistoryPart part) {
        if (part.getLast()) {
            result.complete(segments.stream()
                    .map(segment -> new Segment(segment.file(), segment.startNanos() + clockOffsetNanos))
                    .toList());
        } else if (bytes.addAndGet(part.getData().size()) - MAX_SEGMENT_BYTES > wanted.getMaxBytes()
                || segments.size() > MAX_SEGMENTS) {
            fail(Problem.of("history.excess", options.address()));
        } else {
            append(part);
        }
    }

    private void append(HistoryPart part) {
        long startNanos = part.getStartNanos();
        try {
            if (segments.isEmpty() || segments.get(segments.size() - 1).startNanos() != startNanos) {
                segments.add(new Segment(Files.createTempFile(folder, "segment-", ".rec"), startNanos));
                reportProgress(startNanos);
            }
            Files.write(
                    segments.get(segments.size() - 1).file(), part.getData().toByteArray(), StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            fail(Problem.from(unwritable));
        }
    }

    private void reportProgress(long reachedNanos) {
        long fromNanos = segments.get(0).startNanos();
        long beforeNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, wanted.getAgeMillis() - wanted.getReachMillis()));
        double share = (reachedNanos - fromNanos) / Math.max(1.0, (double) askedNanos - beforeNanos - fromNanos);
        progress.accept(Math.max(0, Math.min(1, share)));
    }

    private void fail(Problem problem) {
        welcome.completeExceptionally(new ProblemException(problem));
        result.completeExceptionally(new ProblemException(problem));
    }
}
