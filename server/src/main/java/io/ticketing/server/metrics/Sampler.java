package io.ticketing.server.metrics;

import io.ticketing.server.loop.LockService;
import io.ticketing.server.observer.FiguresSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lock loop now and then, and keeps the two newest samples. One read is under way at most, so a loop that hangs
 * is asked once. Thread-safe.
 */
final class Sampler {
    private final LockService loop;
    private final FiguresSource figures;
    private final LockMetrics locks;
    private final AtomicBoolean asked = new AtomicBoolean();
    private volatile Kept kept = new Kept(null, null);

    /** The newest sample and the one before. */
    private record Kept(@Nullable Sample newest, @Nullable Sample before) {}

    Sampler(FiguresSource figures) {
        this.loop = figures.loop();
        this.figures = figures;
        this.locks = new LockMetrics(figures);
    }

    /** Begins to count. */
    void start() {
        loop.execute(() -> loop.watch(locks));
    }

    /** Asks for a sample, unless one is on its way. Does not wait for it. */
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

    /** The one before the newest. */
    Optional<Sample> before() {
        return Optional.ofNullable(kept.before());
    }

    /** How old the newest is. */
    Optional<Long> ageNanos() {
        return newest().map(sample -> loop.nowNanos() - sample.atNanos());
    }
}
