package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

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
}
