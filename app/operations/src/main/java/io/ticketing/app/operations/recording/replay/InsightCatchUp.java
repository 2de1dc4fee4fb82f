package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.recording.Recording;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes a replay's statistics and alarms in the background. After a jump to another instant, only a short period
 * before it is read at once, so this class reads longer periods: first one minute, then five minutes, then an hour.
 * Call its methods from one thread only.
 */
final class InsightCatchUp implements AutoCloseable {
    private static final long MINUTE_NANOS = 60_000_000_000L;
    /** The time windows over which statistics are computed. */
    private static final List<Long> REACHES = List.of(MINUTE_NANOS, 5 * MINUTE_NANOS, 60 * MINUTE_NANOS);
    /** The number of events between two checks for cancellation. */
    private static final int EVENTS_PER_TURN = 10_000;

    private final ExecutorService thread = new SerialExecutor("replay-catch-up");
    private final Recording recording;
    private final Supplier<Analysis> fresh;
    private @Nullable CompletableFuture<CatchUpResult> search;
    /** How long a period the current search has read. Each search has its own, because a cancelled one runs on briefly. */
    private AtomicLong searchedNanos = new AtomicLong();

    private volatile long shownNanos;

    /**
     * Creates an idle instance.
     *
     * @param fresh creates the empty statistics that each background read starts from
     */
    InsightCatchUp(Recording recording, Supplier<Analysis> fresh) {
        this.recording = recording;
        this.fresh = fresh;
    }

    /**
     * The statistics that were computed from an earlier instant on, and the reader of the recording that feeds them.
     */
    record CatchUpResult(StoreSeeker seeker, Analysis analysis) {
        long sinceNanos() {
            return seeker.beganNanos();
        }

        /** Advances the statistics to the instant that the replay shows now, and returns them. */
        Analysis at(long nowNanos) {
            var _ = seeker.playTowards(nowNanos, Integer.MAX_VALUE);
            return analysis;
        }
    }

    /**
     * Computes statistics from the part of the recording that begins {@code reachNanos} before the instant that is
     * shown. It stops early if {@code result} is cancelled.
     */
    private CatchUpResult readHistory(long reachNanos, CompletableFuture<CatchUpResult> result, AtomicLong readNanos) {
        StoreSeeker seeker = new StoreSeeker(recording, reachNanos);
        Analysis analysis = fresh.get();
        seeker.onBegin(wantedNanos -> analysis.setLoadingHistory(share(seeker.beganNanos(), wantedNanos, 0)));
        var _ = seeker.store().listen((state, changes) -> analysis.accept(state, changes, seeker.nowNanos()));
        boolean hasArrived = false;
        while (!result.isCancelled() && !hasArrived) {
            hasArrived = seeker.goTowards(shownNanos, EVENTS_PER_TURN);
            readNanos.set(seeker.nowNanos() - seeker.beganNanos());
        }
        return new CatchUpResult(seeker, analysis);
    }

    /**
     * Returns which share of the history of an instant has been read, or empty if an analysis that began at {@code
     * sinceNanos} has all of it.
     */
    OptionalDouble share(long sinceNanos, long nowNanos) {
        return share(sinceNanos, nowNanos, searchedNanos.get());
    }

    private OptionalDouble share(long sinceNanos, long nowNanos, long readNanos) {
        long firstNanos = Math.max(recording.startNanos(), nowNanos - REACHES.getLast());
        return sinceNanos <= firstNanos
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(nowNanos - sinceNanos, readNanos) / (double) (nowNanos - firstNanos));
    }

    /** Sets the instant that the replay shows now, which must not be earlier than the previous one. */
    void follow(long nowNanos) {
        shownNanos = nowNanos;
    }

    /**
     * Starts reading a longer period in the background, if there is one. The period is the shortest of one minute, five
     * minutes and an hour that ends at {@code nowNanos} and begins before {@code sinceNanos}.
     */
    void readBefore(long sinceNanos, long nowNanos) {
        follow(nowNanos);
        cancelReading();
        REACHES.stream()
                .filter(reach -> nowNanos - reach < sinceNanos && sinceNanos > recording.startNanos())
                .findFirst()
                .ifPresent(reach -> {
                    CompletableFuture<CatchUpResult> result = new CompletableFuture<>();
                    AtomicLong readNanos = searchedNanos;
                    search = result.completeAsync(() -> readHistory(reach, result, readNanos), thread);
                });
    }

    /** Cancels the background read, for example because the replay has jumped to another instant. */
    void cancelReading() {
        if (search != null) {
            search.cancel(false);
            search = null;
            searchedNanos = new AtomicLong();
        }
    }

    /** Returns whether a background read is in progress or its result has not been taken yet. */
    boolean isReading() {
        return search != null;
    }

    /**
     * Returns the result if the background read has finished. Each result is returned only once.
     *
     * @throws UncheckedIOException once, if the file can no longer be read
     */
    Optional<CatchUpResult> take() {
        CompletableFuture<CatchUpResult> result = search;
        if (result == null || !result.isDone()) {
            return Optional.empty();
        }
        cancelReading();
        if (result.isCompletedExceptionally() && result.exceptionNow() instanceof UncheckedIOException changed) {
            throw changed;
        }
        return Optional.of(result.join());
    }

    @Override
    public void close() {
        cancelReading();
        thread.shutdown();
    }
}
