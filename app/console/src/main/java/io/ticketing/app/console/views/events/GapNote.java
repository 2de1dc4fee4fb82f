package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;

/** The note that says that a filtered list may lack matches. It stands below the table, so that no row moves. */
final class GapNote {
    private static final Texts texts = Texts.forPackageOf(GapNote.class);
    private final Label label = Labels.paragraph("", "hint", "event-gaps");
    private final boolean canGoBack;

    GapNote(boolean canGoBack) {
        this.canGoBack = canGoBack;
    }

    Node node() {
        return label;
    }

    void show(EventGaps.Hidden hidden) {
        label.setText(text(hidden, canGoBack));
    }

    static String text(EventGaps.Hidden hidden, boolean canGoBack) {
        Optional<String> unloaded = hidden.unloaded()
                .map(period -> canGoBack && period.untilMillis() != 0
                        ? texts.text("gaps.earlier", endOf(period))
                        : missed(period));
        return Stream.concat(unloaded.stream(), hidden.missed().map(GapNote::missed).stream())
                .collect(Collectors.joining(" "));
    }

    private static String missed(EventGaps.Period gaps) {
        if (gaps.untilMillis() == 0) {
            return texts.text("gaps.undated");
        }
        if (gaps.fromMillis() == 0) {
            return texts.text("gaps.before", endOf(gaps));
        }
        String from = time(gaps.fromMillis());
        return from.equals(time(gaps.untilMillis()))
                ? texts.text("gaps.at", from)
                : texts.text("gaps.between", from, endOf(gaps));
    }

    /** Rounds up to a whole second, so that no missing event lies after the time shown. */
    private static String endOf(EventGaps.Period period) {
        return time(Math.ceilDiv(period.untilMillis(), 1_000) * 1_000);
    }

    private static String time(long wallMillis) {
        return Formats.dateTime(Instant.ofEpochMilli(wallMillis));
    }
}
