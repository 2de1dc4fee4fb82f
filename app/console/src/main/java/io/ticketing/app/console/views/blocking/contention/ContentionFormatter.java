package io.ticketing.app.console.views.blocking.contention;

import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats contention statistics. Zeros are left blank, so that the problems stand out. */
final class ContentionFormatter {

    private final Texts texts;

    ContentionFormatter(Texts texts) {
        this.texts = texts;
    }

    /** Formats the numbers behind a table row's small chart of waiters over time. */
    String trend(List<Integer> most, TimeWindow window) {
        String numbers = most.stream().map(Formats::count).collect(Collectors.joining(" · "));
        return texts.text("trend", Formats.duration(Duration.ofSeconds(window.seconds() / TimeWindow.SLOTS)), numbers);
    }

    static String count(long count) {
        return count == 0 ? "" : Formats.count(count);
    }

    static String rate(ContentionStatistics statistics, long count) {
        return count == 0 ? "" : Formats.rate(statistics.perSecond(count));
    }

    /** Returns a note on what is missing from the statistics, or an empty string if they are complete. */
    String leftOut(InsightSnapshot snapshot) {
        InsightSnapshot.LeftOut left = snapshot.leftOut();
        return Stream.of(
                        part("missed", snapshot.missed()),
                        part("leftout", left.subjects()),
                        part("leftout.waits", left.waits()),
                        part("leftout.holds", left.holds()))
                .filter(said -> !said.isEmpty())
                .reduce((before, next) -> texts.text("both", before, next))
                .orElse("");
    }

    private String part(String name, long count) {
        return count == 0 ? "" : texts.text(name, Formats.count(count));
    }
}
