package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Instant;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;

/** The one line that says that a filtered list may lack matches. It stands below the table, so that no row moves. */
final class GapNote {
    private final Texts texts = Texts.forPackageOf(GapNote.class);
    private final Label label = Labels.paragraph("", "hint", "event-gaps");
    private final boolean canGoBack;

    GapNote(boolean canGoBack) {
        this.canGoBack = canGoBack;
    }

    Node node() {
        return label;
    }

    void show(Optional<EventGaps.Period> gaps) {
        label.setText(gaps.map(this::sentence).orElse(""));
    }

    private String sentence(EventGaps.Period gaps) {
        if (gaps.untilMillis() == 0) {
            return texts.text("gaps.undated");
        }
        String from = time(gaps.fromMillis());
        String until = time(gaps.untilMillis());
        if (gaps.fromMillis() == 0) {
            return texts.text(canGoBack ? "gaps.earlier" : "gaps.before", until);
        }
        return from.equals(until) ? texts.text("gaps.at", until) : texts.text("gaps.between", from, until);
    }

    private static String time(long wallMillis) {
        return Formats.dateTime(Instant.ofEpochMilli(wallMillis));
    }
}
