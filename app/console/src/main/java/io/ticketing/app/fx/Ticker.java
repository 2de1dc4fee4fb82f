package io.ticketing.app.fx;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import javafx.animation.AnimationTimer;

/**
 * Drives countdowns by calling its listeners with the local monotonic time about twenty times per second. The calls run
 * on the JavaFX thread as part of a pulse. That rate is enough, because the bar of a 30-second lease moves by less than
 * a pixel between two calls.
 */
public final class Ticker extends AnimationTimer {
    static final long INTERVAL_NANOS = 50_000_000L;

    private final LongSupplier nanoTime;
    private final List<LongConsumer> listeners = new ArrayList<>();
    private long lastNanos;

    public Ticker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Adds a listener. Call it on the JavaFX thread. */
    public void onTick(LongConsumer listener) {
        listeners.add(listener);
    }

    @Override
    public void handle(long pulseNanos) {
        if (pulseNanos - lastNanos < INTERVAL_NANOS) {
            return;
        }
        lastNanos = pulseNanos;
        long now = nanoTime.getAsLong();
        listeners.forEach(listener -> listener.accept(now));
    }
}
