package io.ticketing.app.operations.recording.replay;

import java.util.List;

/** Controls the playback of a recording. Implementations are thread-safe and never block. */
public interface Player {
    ReplayStatus status();

    /** Returns the findings of the whole recording. The list is empty until they have been found in the background. */
    List<FindingMark> findings();

    /** Returns whether {@link #findings} are still being searched for. */
    boolean isSearchingFindings();

    /** Starts playing. At the end of the recording, it starts again from the beginning. */
    void play();

    void pause();

    /**
     * Sets the speed as a multiple of real time, from {@link ReplayClock#MIN_SPEED} to {@link ReplayClock#MAX_SPEED}.
     */
    void setSpeed(double speed);

    /** Jumps to this instant of the recording's clock. If the recording was playing, it continues from there. */
    void moveTo(long nanos);

    /** Jumps to the next event and pauses, showing the state after that event. */
    void toNextEvent();

    /** Jumps to the previous event and pauses. */
    void toPreviousEvent();
}
