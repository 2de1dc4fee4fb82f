package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.recording.replay.FindingMark;
import io.ticketing.app.operations.recording.replay.Player;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import io.ticketing.app.operations.recording.replay.ReplayStatus;
import java.time.Instant;
import java.util.List;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;

/**
 * Holds the position of a replay, and passes the user's playback commands to the player. Use this class only on the
 * JavaFX thread.
 */
public final class ReplayViewModel {
    /** The playback speeds, as multiples of real time. */
    static final List<Double> SPEEDS = List.of(0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0);

    private static final double NANOS_PER_SECOND = 1e9;

    private final Player player;
    private final RecordingMetadata recorded;
    private final ComparisonViewModel comparison;
    private final ReadOnlyObjectWrapper<ReplayStatus> status;
    private final DoubleProperty seconds = new SimpleDoubleProperty();
    private final ObjectProperty<Double> speed = new SimpleObjectProperty<>(1.0);
    private boolean isFollowing;
    private boolean isDragging;

    /**
     * Creates the model for a player.
     *
     * @param comparison the comparison of the same recording with another one
     */
    public ReplayViewModel(Player player, RecordingMetadata recorded, ComparisonViewModel comparison) {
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

    /** Returns the metadata of the recording that is replayed. */
    public RecordingMetadata recorded() {
        return recorded;
    }

    /** Returns the comparison of this recording with another one. */
    public ComparisonViewModel comparison() {
        return comparison;
    }

    /** Returns the wall-clock time of the displayed moment. */
    public Instant shownInstant() {
        return Instant.ofEpochMilli(recorded.wallMillis(status.get().shownNanos()));
    }

    /** Returns the offset of the displayed moment from the start of the recording. */
    long offsetNanos() {
        return status.get().shownNanos() - recorded.startNanos();
    }

    ReadOnlyObjectProperty<ReplayStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /**
     * Returns the position in seconds from the start. The property follows the player, and setting it moves the player.
     */
    DoubleProperty secondsProperty() {
        return seconds;
    }

    /** Returns the playback speed, which is one of {@link #SPEEDS}. */
    ObjectProperty<Double> speedProperty() {
        return speed;
    }

    double lengthSeconds() {
        return recorded.lengthNanos() / NANOS_PER_SECOND;
    }

    /** Sets whether the user is dragging the slider. The position does not follow the player during a drag. */
    void setDragging(boolean isInHand) {
        isDragging = isInHand;
    }

    /** Returns whether the recording has this time of its clock. */
    public boolean has(long nanos) {
        return nanos >= recorded.startNanos() && nanos - recorded.startNanos() <= recorded.lengthNanos();
    }

    /** Pauses at the given time of the recording's clock. */
    public void moveTo(long nanos) {
        player.pause();
        player.moveTo(nanos);
    }

    /** Returns the findings of the whole recording, once they are known. */
    List<FindingMark> findings() {
        return player.findings();
    }

    boolean isSearchingFindings() {
        return player.isSearchingFindings();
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

    /** Polls the player's status and position. */
    public void tick() {
        ReplayStatus now = player.status();
        status.set(now);
        if (!isDragging && !now.isReading()) {
            isFollowing = true;
            seconds.set((now.shownNanos() - recorded.startNanos()) / NANOS_PER_SECOND);
            isFollowing = false;
        }
    }
}
