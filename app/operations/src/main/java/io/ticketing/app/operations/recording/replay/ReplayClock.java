package io.ticketing.app.operations.recording.replay;

import java.util.function.LongSupplier;

/**
 * The playback position of a replay. It is either paused or advances at a set speed until the end. All instants use the
 * recording's clock. This class is thread-safe.
 */
public final class ReplayClock implements LongSupplier {
    /** The lowest speed, as a multiple of real time. */
    public static final double MIN_SPEED = 0.1;

    /** The highest speed, as a multiple of real time. */
    public static final double MAX_SPEED = 100;

    private final LongSupplier real;
    private final long firstNanos;
    private final long lastNanos;
    private long atNanos;
    private long sinceNanos;
    private double speed = 1;
    private boolean isPlaying;
    private boolean isMoving;

    /** Creates a clock that is paused at {@code firstNanos}. */
    ReplayClock(LongSupplier real, long firstNanos, long lastNanos) {
        this.real = real;
        this.firstNanos = firstNanos;
        this.lastNanos = lastNanos;
        this.atNanos = firstNanos;
    }

    @Override
    public synchronized long getAsLong() {
        return isMoving ? within(atNanos + (long) ((real.getAsLong() - sinceNanos) * speed)) : atNanos;
    }

    private long within(long nanos) {
        return Math.clamp(nanos, firstNanos, lastNanos);
    }

    /** Returns whether playback is on. The clock may still be waiting for data to be read. */
    public synchronized boolean isPlaying() {
        return isPlaying;
    }

    /** Returns whether the clock is advancing right now. */
    synchronized boolean isMoving() {
        return isMoving;
    }

    private void begin(long nanos) {
        atNanos = within(nanos);
        sinceNanos = real.getAsLong();
    }

    /** Starts playing from the current position, or from the beginning if the clock is at the end. */
    synchronized void play() {
        isPlaying = true;
        if (getAsLong() == lastNanos) {
            moveTo(firstNanos);
        }
    }

    synchronized void pause() {
        begin(getAsLong());
        isPlaying = false;
        isMoving = false;
    }

    synchronized void setSpeed(double next) {
        begin(getAsLong());
        speed = Math.clamp(next, MIN_SPEED, MAX_SPEED);
    }

    /** Jumps to this instant. The clock waits there until {@link #arrivedAt} reports that the instant is shown. */
    synchronized void moveTo(long nanos) {
        begin(nanos);
        isMoving = false;
    }

    /**
     * Reports that this instant is now shown, so that the clock can resume, or pause at the end. The call is ignored if
     * the clock has jumped elsewhere in the meantime.
     */
    synchronized void arrivedAt(long shownNanos) {
        if (!isMoving && shownNanos != atNanos) {
            return;
        }
        if (getAsLong() == lastNanos) {
            pause();
        } else if (isPlaying && !isMoving) {
            begin(atNanos);
            isMoving = true;
        }
    }

    /** Sets a running clock back to the instant that is shown, so that it does not run ahead of the data. */
    synchronized void waitFor(long shownNanos) {
        if (isMoving) {
            begin(shownNanos);
        }
    }
}
