package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.FindingMark;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The time of a finding, and what became of it. Times are in milliseconds since 1970.
 *
 * @param finding the finding at its worst
 * @param outcome supplies the sentences that say how it ended, or that it has not
 */
record Course(Finding finding, long fromMillis, long untilMillis, Supplier<String> outcome) {

    /** A page can be a little older than its link, so an ended finding still answers for this long after its end. */
    private static final long AFTER_END_MILLIS = TimeUnit.SECONDS.toMillis(30);

    private static final Texts texts = Texts.forPackageOf(Course.class);

    static Stream<Course> ofLive(Diagnosis diagnosis, NameLookup names, ClockMapping now) {
        FindingFormatter formatter = new FindingFormatter(names, now);
        // While no keys arrive, an active finding is only as it was last seen.
        boolean isLive = diagnosis.examined().isLive();
        return Stream.concat(diagnosis.active().stream().filter(_ -> isLive), diagnosis.ended().stream())
                .sorted(Finding.BY_HARM)
                .map(finding -> {
                    OptionalLong endNanos = endOf(finding);
                    long endMillis = now.wallMillisAt(endNanos.orElse(now.nowNanos()));
                    return new Course(
                            finding,
                            now.wallMillisAt(finding.firstNanos()),
                            endMillis + AFTER_END_MILLIS,
                            () -> endNanos.isPresent()
                                    ? ended(finding, endMillis, formatter)
                                    : texts.text("outcome.live", nameOf(finding, formatter)));
                });
    }

    static Course ofRecorded(FindingMark mark, RecordingMetadata recorded, FindingFormatter formatter) {
        OptionalLong endNanos = endOf(mark.last());
        long endMillis = recorded.wallMillis(endNanos.orElse(mark.untilNanos()));
        boolean goesOn = endNanos.isEmpty() && mark.untilNanos() >= recorded.endNanos();
        return new Course(
                mark.finding(),
                recorded.wallMillis(mark.finding().firstNanos()),
                recorded.wallMillis(mark.untilNanos()),
                () -> goesOn
                        ? texts.text("outcome.lasts", nameOf(mark.last(), formatter), Formats.clockTime(endMillis))
                        : ended(mark.last(), endMillis, formatter));
    }

    private static OptionalLong endOf(Finding finding) {
        return finding.isActive() ? finding.pausedNanos() : finding.untilNanos();
    }

    private static String ended(Finding last, long endMillis, FindingFormatter formatter) {
        return texts.text(
                        "outcome.ended", nameOf(last, formatter), Formats.clockTime(endMillis), formatter.ending(last))
                .strip();
    }

    private static String nameOf(Finding finding, FindingFormatter formatter) {
        return (formatter.title(finding) + " " + formatter.subject(finding)).strip();
    }
}
