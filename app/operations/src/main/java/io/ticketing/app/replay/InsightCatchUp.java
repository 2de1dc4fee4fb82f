package io.ticketing.app.replay;

import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.SerialExecutor;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Works out, on a thread of its own, what follows from a longer time before the moment that is shown than could be read at once:
 * from a minute first, and in the end from an hour. Its methods are called by one thread.
 */
final class InsightCatchUp implements AutoCloseable {
    private static final long MINUTE_NANOS = 60_000_000_000L;
    /** The times that figures are counted over. */
    private static final List<Long> REACHES = List.of(MINUTE_NANOS, 5 * MINUTE_NANOS, 60 * MINUTE_NANOS);
    /** Between two checks whether it is still wanted. */
    private static final int EVENTS_A_TURN = 10_000;

    private final ExecutorService thread = new SerialExecutor("replay-catch-up");
    private final Recording recording;
    private final Supplier<ReplayInsights> fresh;
    private @Nullable CompletableFuture<Found> search;
    private volatile long shownNanos;

    /** @param fresh makes insights that were told nothing yet */
    InsightCatchUp(Recording recording, Supplier<ReplayInsights> fresh) {
        this.recording = recording;
        this.fresh = fresh;
    }

    /** What follows from all that the recording tells from an instant on. */
    record Found(StoreSeeker seeker, ReplayInsights insights) {
        long sinceNanos() {
            return seeker.beganNanos();
        }

        /** As of the moment that is shown by now. */
        ReplayInsights at(long nowNanos) {
            var _ = seeker.playTowards(nowNanos, Integer.MAX_VALUE);
            return insights;
        }
    }

    /** Ends early once the result is cancelled. */
    private Found readHistory(long reachNanos, CompletableFuture<Found> result) {
        StoreSeeker seeker = new StoreSeeker(recording, reachNanos);
        ReplayInsights insights = fresh.get();
        var _ = seeker.store().listen((state, changes) -> insights.accept(state, changes, seeker.nowNanos()));
        boolean hasArrived = false;
        while (!result.isCancelled() && !hasArrived) {
            hasArrived = seeker.goTowards(shownNanos, EVENTS_A_TURN);
        }
        return new Found(seeker, insights);
    }

    /** This moment is shown by now, which follows the one before. */
    void follow(long nowNanos) {
        shownNanos = nowNanos;
    }

    /** Begins to look at what was before {@code sinceNanos}, as far as it matters at {@code nowNanos}. */
    void readBefore(long sinceNanos, long nowNanos) {
        follow(nowNanos);
        forget();
        REACHES.stream()
                .filter(reach -> nowNanos - reach < sinceNanos && sinceNanos > recording.startNanos())
                .findFirst()
                .ifPresent(reach -> {
                    CompletableFuture<Found> result = new CompletableFuture<>();
                    search = result.completeAsync(() -> readHistory(reach, result), thread);
                });
    }

    /** Ends what is under way: another moment is shown, which does not follow the one before. */
    void forget() {
        if (search != null) {
            search.cancel(false);
            search = null;
        }
    }

    /** Whether something is still to be found. */
    boolean isReading() {
        return search != null;
    }

    /**
     * What was found, once.
     *
     * @throws UncheckedIOException once, if the file cannot be read any more
     */
    Optional<Found> take() {
        CompletableFuture<Found> result = search;
        if (result == null || !result.isDone()) {
            return Optional.empty();
        }
        forget();
        if (result.isCompletedExceptionally() && result.exceptionNow() instanceof UncheckedIOException changed) {
            throw changed;
        }
        return Optional.of(result.join());
    }

    @Override
    public void close() {
        forget();
        thread.shutdown();
    }
}
