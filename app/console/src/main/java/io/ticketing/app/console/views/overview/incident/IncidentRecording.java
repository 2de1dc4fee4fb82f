package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The result of saving the recording of an incident. The page and the notice tell it in the same words. */
sealed interface IncidentRecording {
    /** Returns what the recording holds and lacks, or why there is none. */
    List<String> sentences();

    static String period(RecordingCoverage.Period period, long nowMillis) {
        return Texts.forPackageOf(IncidentRecording.class)
                .text(
                        "period",
                        Formats.moment(period.fromMillis(), nowMillis),
                        Formats.moment(period.toMillis(), nowMillis));
    }

    /** No recording was saved. */
    record Missing(Problem reason) implements IncidentRecording {
        @Override
        public List<String> sentences() {
            return List.of(Texts.forPackageOf(IncidentRecording.class).text("recording.none", reason));
        }
    }

    /**
     * The recording was saved.
     *
     * @param told the period that the page tells of
     * @param nowMillis decides whether times need their date
     */
    record Written(String fileName, RecordingCoverage coverage, RecordingCoverage.Period told, long nowMillis)
            implements IncidentRecording {
        @Override
        public List<String> sentences() {
            Texts texts = Texts.forPackageOf(IncidentRecording.class);
            List<String> all = new ArrayList<>();
            all.add(texts.text(
                    "recording.covers",
                    period(new RecordingCoverage.Period(coverage.fromMillis(), coverage.toMillis()), nowMillis)));
            periods(coverage.eventsOnlyOf(told)).ifPresent(times -> all.add(texts.text("recording.events", times)));
            periods(coverage.lackingOf(told)).ifPresent(times -> all.add(texts.text("recording.lacks", times)));
            if (coverage.missedEvents() > 0) {
                all.add(texts.text("recording.missed", Formats.count(coverage.missedEvents())));
            }
            return all;
        }

        private Optional<String> periods(List<RecordingCoverage.Period> all) {
            return all.stream().map(each -> period(each, nowMillis)).reduce((earlier, later) -> earlier + ", " + later);
        }
    }
}
