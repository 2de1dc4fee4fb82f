package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.RecordingDefect;
import io.ticketing.app.operations.recording.RecordingStatus;
import io.ticketing.app.operations.recording.RecordingStatus.Reason;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the status of making and opening recordings. */
record RecordingFormatter(Texts texts) {

    /** Formats the recording's status at the given time. */
    String status(RecordingStatus status, long nowNanos) {
        return switch (status) {
            case RecordingStatus.Off _ -> "";
            case RecordingStatus.Running running ->
                texts.text(
                        "status.running",
                        running.file(),
                        Formats.seconds(nowNanos - running.sinceNanos()),
                        Formats.size(running.bytes()),
                        Formats.size(running.limitBytes()));
            case RecordingStatus.Ended ended -> ended(ended);
            case RecordingStatus.FileAlreadyExists exists -> texts.text("status.taken", exists.file());
            case RecordingStatus.NotConnected _ -> texts.text("status.blind");
            case RecordingStatus.Failed failed -> texts.text("status.failed", failed.file(), failed.cause());
        };
    }

    private String ended(RecordingStatus.Ended ended) {
        String length = Formats.duration(ended.lengthNanos());
        String size = Formats.size(ended.bytes());
        return switch (ended.reason()) {
            case Reason.Stopped _
            when ended.loss().isPresent() || ended.problem().isPresent() ->
                texts.text("status.incomplete", ended.file(), size);
            case Reason.Stopped _ -> texts.text("status.ended", ended.file(), length, size);
            case Reason.OtherServer _ -> texts.text("status.left", ended.file(), length, size);
            case Reason.SmallLimit(long neededBytes) ->
                texts.text("status.small", ended.file(), length, size, Formats.size(neededBytes));
        };
    }

    /** Describes a write error, a lost file or missed events, or returns an empty string if there are none. */
    String problem(RecordingStatus status) {
        return switch (status) {
            case RecordingStatus.Running running
            when running.problem().isPresent() ->
                texts.text("problem.running", running.problem().get());
            case RecordingStatus.Running running
            when running.loss().isPresent() -> Texts.localized(running.loss().get());
            case RecordingStatus.Running running
            when running.missedEvents() > 0 -> texts.text("problem.missed", Formats.count(running.missedEvents()));
            case RecordingStatus.Ended ended
            when ended.problem().isPresent() ->
                texts.text("problem.ended", ended.problem().get());
            case RecordingStatus.Ended ended
            when ended.loss().isPresent() -> Texts.localized(ended.loss().get());
            case RecordingStatus.Off _,
                    RecordingStatus.Running _,
                    RecordingStatus.Ended _,
                    RecordingStatus.FileAlreadyExists _,
                    RecordingStatus.NotConnected _,
                    RecordingStatus.Failed _ -> "";
        };
    }

    /** Formats the status of opening a file. */
    String opening(OpeningStatus opening) {
        return switch (opening) {
            case OpeningStatus.Nothing _ -> "";
            case OpeningStatus.Reading reading -> texts.text("opening.reading", reading.file());
            case OpeningStatus.Shown shown -> texts.text("opening.shown", shown.file());
            case OpeningStatus.Failed failed -> Texts.localized(failed.problem());
        };
    }

    /** Describes the flaws of a recording that can still be shown, or returns an empty string if it has none. */
    String flaws(List<RecordingDefect> flaws) {
        return flaws.stream()
                .map(RecordingDefect::problem)
                .map(Texts::localized)
                .collect(Collectors.joining(" "));
    }
}
