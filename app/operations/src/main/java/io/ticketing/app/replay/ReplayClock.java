package io.ticketing.app.replay;

import java.util.function.LongSupplier;

/**
 * The instant of a recording that is wanted: it stands, or goes on at a speed until the end. All instants are of the clock
 * that the recording was made by. Safe for any thread.
 */
public final class ReplayClock implements LongSupplier {
    /** Times as fast as it was. */
    public static final double MIN_SPEED = 0.1;

    /** Times as fast as it was. */
    public static final double MAX_SPEED = 100;

    private final LongSupplier real;
    private final long firstNanos;
    private final long lastNanos;
    private long atNanos;
    private long sinceNanos;
    private double speed = 1;
    private boolean isPlaying;
    private boolean isMoving;

    /** Stands at the first of these instants. */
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

    /** Whether it is to go on whenever what is to be seen is there. */
    public synchronized boolean isPlaying() {
        return isPlaying;
    }

    /** Whether it goes on right now. */
    synchronized boolean isMoving() {
        return isMoving;
    }

    private void begin(long nanos) {
        atNanos = within(nanos);
        sinceNanos = real.getAsLong();
    }

    /** Goes on from where it is, or from the beginning if that is the end. */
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

    /** Stands there until what was then is shown. */
    synchronized void moveTo(long nanos) {
        begin(nanos);
        isMoving = false;
    }

    /** What was wanted is shown: it may go on, or has come to its end. Somebody may want something else by now. */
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

    /** Only what was until this instant is shown yet: no clock runs ahead of what can be seen. */
    synchronized void waitFor(long shownNanos) {
        if (isMoving) {
            begin(shownNanos);
        }
    }
}
