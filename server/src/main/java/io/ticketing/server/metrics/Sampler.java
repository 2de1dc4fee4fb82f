package io.ticketing.server.metrics;

import io.ticketing.server.loop.LockService;
import io.ticketing.server.observer.FiguresSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Samples the lock loop and keeps the two newest samples. At most one read is pending, so tasks do not pile up on a
 * loop that hangs. This class is thread-safe.
 */
final class Sampler {
    private final LockService loop;
    private final FiguresSource figures;
    private final LockMetrics locks;
    private final AtomicBoolean asked = new AtomicBoolean();
    private volatile Kept kept = new Kept(null, null);

    private record Kept(@Nullable Sample newest, @Nullable Sample before) {}

    Sampler(FiguresSource figures) {
        this.loop = figures.loop();
        this.figures = figures;
        this.locks = new LockMetrics(figures);
    }

    /** Starts collecting the lock metrics. */
    void start() {
        loop.execute(() -> loop.watch(locks));
    }

    /** Requests a sample without waiting for it, unless a request is already pending. */
    void ask() {
        if (asked.compareAndSet(false, true)) {
            loop.execute(() -> {
                asked.set(false);
                kept = new Kept(read(), kept.newest());
            });
        }
    }

    private Sample read() {
        return new Sample(loop.nowNanos(), locks.read(), figures.place().build());
    }

    Optional<Sample> newest() {
        return Optional.ofNullable(kept.newest());
    }

    /** Returns the second-newest sample. */
    Optional<Sample> before() {
        return Optional.ofNullable(kept.before());
    }

    /** Returns the age of the newest sample. */
    Optional<Long> ageNanos() {
        return newest().map(sample -> loop.nowNanos() - sample.atNanos());
    }
}
