package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Hyperlink;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** Counts the matching incidents of the next longer range that has any more, and leads there. It takes no space without any. */
final class EarlierLink extends Hyperlink {
    private final Texts texts = Texts.forPackageOf(EarlierLink.class);
    private final OverviewViewModel model;
    private @Nullable Search searched;
    private List<Past> found = List.of();
    private OverviewRange wider = OverviewRange.DAY;

    private record Search(List<Past> rows, String filter, Locale language) {}

    EarlierLink(OverviewViewModel model) {
        super("", Icons.of(MaterialDesignH.HISTORY));
        this.model = model;
        setId("incidents-earlier");
        getStyleClass().addAll("link", Labels.CUT_AT_END);
        visibleProperty().bind(textProperty().isNotEmpty());
        managedProperty().bind(visibleProperty());
        setOnAction(_ -> model.rangeProperty().set(wider));
    }

    void show(OverviewSnapshot snapshot, PastLists shown) {
        search(snapshot);
        long untilNanos = shown.fromNanos();
        for (OverviewRange next : OverviewRange.values()) {
            long fromNanos = snapshot.beginningOf(next);
            long more = found.stream()
                    .filter(row -> row.untilNanos() >= fromNanos && row.untilNanos() < untilNanos)
                    .count();
            if (more > 0) {
                wider = next;
                setText(texts.text("past.earlier", more, texts.text("period." + next)));
                return;
            }
        }
        setText("");
    }

    /** Filtering a month takes too long to do it every second. */
    private void search(OverviewSnapshot snapshot) {
        Search next = new Search(
                Past.incidents(snapshot.list()), model.filterProperty().get(), Locale.getDefault());
        if (!next.equals(searched)) {
            searched = next;
            PastFilter filter = model.matcher();
            found = next.rows().stream().filter(filter::matches).toList();
        }
    }
}
