package io.ticketing.app.replay;

/** Moves through the time of a recording. Safe for any thread; every call returns at once. */
public interface Player {
    /** Where it is. */
    ReplayStatus status();

    /** Goes on by itself, from the beginning if it was at the end. */
    void play();

    /** Stands. */
    void pause();

    /** Goes on so many times as fast as it was: {@link ReplayClock#MIN_SPEED} to {@link ReplayClock#MAX_SPEED}. */
    void setSpeed(double speed);

    /** Goes to this instant, by the clock of the recording, and goes on from there if it played. */
    void moveTo(long nanos);

    /** Stands where the next event is seen, with the state that it led to. */
    void toNextEvent();

    /** Stands where the event before is seen. */
    void toPreviousEvent();
}
