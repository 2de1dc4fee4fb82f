package io.ticketing.app.ui.recordings;

import io.ticketing.app.replay.Player;
import io.ticketing.app.replay.RecordingFacts;
import io.ticketing.app.replay.ReplayStatus;
import java.time.Instant;
import java.util.List;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;

/** Where a replay is, and where somebody wants it to be. On the JavaFX thread. */
public final class ReplayViewModel {
    /** Times as fast as it was. */
    static final List<Double> SPEEDS = List.of(0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0);

    private static final double NANOS_PER_SECOND = 1e9;

    private final Player player;
    private final RecordingFacts recorded;
    private final ComparisonViewModel comparison;
    private final ReadOnlyObjectWrapper<ReplayStatus> status;
    private final DoubleProperty seconds = new SimpleDoubleProperty();
    private final ObjectProperty<Double> speed = new SimpleObjectProperty<>(1.0);
    private boolean isFollowing;
    private boolean isHeld;

    /**
     * Of what this player plays.
     *
     * @param comparison of the same recording with another one
     */
    public ReplayViewModel(Player player, RecordingFacts recorded, ComparisonViewModel comparison) {
        this.comparison = comparison;
        this.player = player;
        this.recorded = recorded;
        this.status = new ReadOnlyObjectWrapper<>(player.status());
        seconds.addListener((_, _, wanted) -> {
            if (!isFollowing) {
                player.moveTo(recorded.startNanos() + Math.round(wanted.doubleValue() * NANOS_PER_SECOND));
            }
        });
        speed.addListener((_, _, wanted) -> player.setSpeed(wanted));
    }

    /** What is replayed. */
    public RecordingFacts recorded() {
        return recorded;
    }

    /** The same recording beside another one. */
    public ComparisonViewModel comparison() {
        return comparison;
    }

    /** What the wall clock showed at the moment that is shown. */
    public Instant shownInstant() {
        return Instant.ofEpochMilli(recorded.wallMillis(status.get().shownNanos()));
    }

    /** How long after the beginning the moment is that is shown. */
    long offsetNanos() {
        return status.get().shownNanos() - recorded.startNanos();
    }

    ReadOnlyObjectProperty<ReplayStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /** Seconds since the beginning; follows the player, and the player follows whoever else changes it. */
    DoubleProperty secondsProperty() {
        return seconds;
    }

    /** One of {@link #SPEEDS}. */
    ObjectProperty<Double> speedProperty() {
        return speed;
    }

    double lengthSeconds() {
        return recorded.lengthNanos() / NANOS_PER_SECOND;
    }

    /** Somebody has the slider in hand: until it is let go it does not move by itself. */
    void hold(boolean isInHand) {
        isHeld = isInHand;
    }

    /** Stands at this instant of the recording's clock. */
    public void moveTo(long nanos) {
        player.pause();
        player.moveTo(nanos);
    }

    void playOrPause() {
        if (player.status().isPlaying()) {
            player.pause();
        } else {
            player.play();
        }
    }

    void toNextEvent() {
        player.toNextEvent();
    }

    void toPreviousEvent() {
        player.toPreviousEvent();
    }

    /** Looks where the player is. */
    public void tick() {
        ReplayStatus now = player.status();
        status.set(now);
        if (!isHeld && !now.isReading()) {
            isFollowing = true;
            seconds.set((now.shownNanos() - recorded.startNanos()) / NANOS_PER_SECOND);
            isFollowing = false;
        }
    }
}
