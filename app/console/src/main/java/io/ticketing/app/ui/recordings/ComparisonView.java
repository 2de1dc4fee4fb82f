package io.ticketing.app.ui.recordings;

import io.ticketing.app.compare.RecordingTotals;
import io.ticketing.app.ui.kit.Dialogs;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** What was different another time? */
public final class ComparisonView extends BorderPane {
    private final Texts texts = Texts.beside(ComparisonView.class);
    private final RecordingWords words = new RecordingWords(texts);
    private final ReplayViewModel replay;
    private final ComparisonViewModel model;
    private final FileRow file = new FileRow(texts, "comparison-file", false);
    private final Label state = new Label();
    private final Label flaws = new Label();
    private final SplitPane tables;

    /** Compares the recording that is replayed. */
    public ComparisonView(ReplayViewModel replay) {
        this.replay = replay;
        this.model = replay.comparison();
        this.tables = new SplitPane(
                titled("compare.figures", new LiveTable<>("comparison-figures", new FiguresColumns(), model.figures())),
                titled("compare.moment", new LiveTable<>("comparison-keys", new KeyPairColumns(), model.keys())));
        tables.setOrientation(Orientation.VERTICAL);
        state.setId("comparison-state");
        state.setWrapText(true);
        state.setMinHeight(Region.USE_PREF_SIZE);
        state.managedProperty().bind(state.textProperty().isNotEmpty());
        flaws.setId("comparison-flaws");
        flaws.getStyleClass().add("problem");
        Dialogs.wrap(flaws, Double.MAX_VALUE);
        setTop(head());
        setCenter(tables);
    }

    private Node head() {
        Label title = new Label(texts.text("compare.title"));
        title.getStyleClass().add("view-title");
        Label explanation = new Label(texts.text("compare.text"));
        explanation.getStyleClass().add("hint");
        explanation.setWrapText(true);
        explanation.setMinHeight(Region.USE_PREF_SIZE);
        Button compare = new Button(texts.text("compare"));
        compare.setId("comparison-compare");
        compare.setMinWidth(Region.USE_PREF_SIZE);
        compare.disableProperty().bind(file.isUnusable());
        compare.setOnAction(_ -> model.compareWith(file.path()));
        file.onEnter(() -> model.compareWith(file.path()));
        file.getChildren().add(compare);
        VBox head = new VBox(title, explanation, file, state, flaws);
        head.getStyleClass().add("form-pane");
        return head;
    }

    private VBox titled(String title, LiveTable<?> table) {
        table.sortInPlace();
        table.setAccessibleText(texts.text(title));
        EmptyView empty = new EmptyView(MaterialDesignC.COMPARE_HORIZONTAL, "", () -> {});
        empty.say(texts.text("compare.none.title"), texts.text("compare.none.text"));
        table.setPlaceholder(empty);
        Label head = new Label(texts.text(title));
        head.getStyleClass().add("strip-title");
        VBox.setVgrow(table, Priority.ALWAYS);
        VBox part = new VBox(4, head, table);
        part.getStyleClass().add("comparison-part");
        return part;
    }

    /** Follows the moment that is shown. */
    public void tick() {
        model.tick(replay.offsetNanos());
        flaws.setText(model.wholes().map(both -> flawsOf(both.getLast())).orElse(""));
        state.setText(
                model.openingProperty().get() instanceof Opening.Shown
                        ? model.wholes().map(this::lengths).orElse("")
                        : words.opening(model.openingProperty().get()));
    }

    private String flawsOf(RecordingTotals other) {
        String found = words.flaws(model.flawsOfOther());
        return found.isEmpty() ? "" : texts.text("compare.flaws", other.file().getFileName(), found);
    }

    private String lengths(List<RecordingTotals> both) {
        RecordingTotals shown = both.getFirst();
        RecordingTotals other = both.getLast();
        return texts.text(
                "compare.lengths",
                shown.file().getFileName(),
                Formats.seconds(shown.lengthNanos()),
                Formats.count(shown.events()),
                Formats.count(shown.missed()),
                other.file().getFileName(),
                Formats.seconds(other.lengthNanos()),
                Formats.count(other.events()),
                Formats.count(other.missed()));
    }
}
