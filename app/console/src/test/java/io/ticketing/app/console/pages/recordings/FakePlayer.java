package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.recording.replay.FindingMark;
import io.ticketing.app.operations.recording.replay.Player;
import io.ticketing.app.operations.recording.replay.ReplayStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A player that reports the status that a test has set, and records the calls that it receives. */
final class FakePlayer implements Player {
    final List<String> asked = new ArrayList<>();
    ReplayStatus status = new ReplayStatus(0, false, false, OptionalLong.empty(), Optional.empty());

    @Override
    public ReplayStatus status() {
        return status;
    }

    @Override
    public List<FindingMark> findings() {
        return List.of();
    }

    @Override
    public boolean isSearchingFindings() {
        return false;
    }

    @Override
    public void play() {
        asked.add("play");
    }

    @Override
    public void pause() {
        asked.add("pause");
    }

    @Override
    public void setSpeed(double speed) {
        asked.add("speed " + speed);
    }

    @Override
    public void moveTo(long nanos) {
        asked.add("to " + nanos);
    }

    @Override
    public void toNextEvent() {
        asked.add("next");
    }

    @Override
    public void toPreviousEvent() {
        asked.add("previous");
    }
}
