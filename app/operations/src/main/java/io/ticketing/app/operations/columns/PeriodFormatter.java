package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.Journal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Says which time a {@link PeriodReport} covers, and what it lacks. This class is thread-safe. */
public final class PeriodFormatter {
    /** The running minute is never in the sums, and a monitor may be late. */
    private static final long LATE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** An election takes this long, and no request is served meanwhile. */
    private static final long TRIFLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Texts texts = Texts.forPackageOf(PeriodFormatter.class);

    /** Returns the sentences for a table with these rows, in the user's language. The report must not be empty. */
    public List<String> sentences(PeriodReport report, List<PeriodRow> rows) {
        // The time since a monitor has stopped belongs to the period, and a wrong clock may have dated sums in the
        // future.
        boolean isCurrent = report.observedRecentNanos() > 0
                && TimeUnit.MILLISECONDS.toNanos(Math.abs(report.nowMillis() - report.untilMillis())) <= LATE_NANOS;
        long untilMillis = isCurrent ? report.untilMillis() : report.nowMillis();
        long passedNanos = TimeUnit.MILLISECONDS.toNanos(untilMillis - report.sinceMillis());
        List<String> sentences = new ArrayList<>();
        sentences.add(texts.text(
                "period.covers",
                Formats.duration(passedNanos),
                Formats.dateTime(Instant.ofEpochMilli(untilMillis)),
                Formats.duration(report.period().length())));
        missing("period.recent", passedNanos, report.observedRecentNanos()).ifPresent(sentences::add);
        missing("period.before", report.period().length().toNanos(), report.observedBeforeNanos())
                .ifPresent(sentences::add);
        if (rows.stream().anyMatch(PeriodRow::isOthers)) {
            sentences.add(texts.text("period.others"));
        }
        return sentences;
    }

    private Optional<String> missing(String name, long lengthNanos, long observedNanos) {
        if (observedNanos == 0) {
            return Optional.of(texts.text(name + ".none"));
        }
        return 2 * observedNanos < lengthNanos
                ? Optional.of(texts.text(name + ".only", Formats.duration(observedNanos)))
                : Optional.of(lengthNanos - observedNanos)
                        .filter(nanos -> nanos > TRIFLE_NANOS)
                        .map(nanos -> texts.text(name + ".lacks", Formats.duration(nanos)));
    }

    /** Says why a journal that has been read has no sums. */
    public String whyEmpty(Journal journal) {
        return texts.text(journal.judge().isPresent() ? "period.young" : "period.unwatched");
    }
}
