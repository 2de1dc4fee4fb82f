package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Compares the displayed recording with another recording. */
public final class ComparisonView extends BorderPane implements View {
    private static final PseudoClass FAILED = PseudoClass.getPseudoClass("failed");

    private final Texts texts = Texts.forPackageOf(ComparisonView.class);
    private final RecordingFormatter formatter = new RecordingFormatter(texts);
    private final ReplayViewModel replay;
    private final ComparisonViewModel model;
    private final FileRow file = new FileRow(texts, "comparison-file", texts.text("compare.file"), false);
    private final Label state = Labels.note("comparison-state", "opening-status");
    private final Label flaws = Labels.note("comparison-flaws", "problem");
    private final SplitPane tables;
    private final EmptyView empty = new EmptyView(MaterialDesignC.COMPARE_HORIZONTAL, texts, "compare.none");

    public ComparisonView(ReplayViewModel replay) {
        this.replay = replay;
        this.model = replay.comparison();
        this.tables = Panes.split(
                0.5,
                titled(
                        "compare.figures",
                        new LiveTable<>("comparison-figures", new ComparisonColumns(), model.statistics())),
                titled("compare.moment", new LiveTable<>("comparison-keys", new KeyPairColumns(), model.keys())));
        setTop(head());
        setCenter(empty);
        // The part that is not shown is outside the scene, where a change of language would miss it.
        Retranslation.onLanguageChange(this, () -> List.of(tables, empty).forEach(Retranslation::translateTree));
        Inputs.acceptFiles(this, dropped -> {
            file.set(dropped.getFirst());
            model.compareWith(dropped.getFirst());
        });
    }

    private Node head() {
        Label title = Labels.of(texts.text("compare.title"), "view-title");

        Button compare = Buttons.of("comparison-compare", texts.text("compare"), () -> model.compareWith(file.path()));
        compare.disableProperty().bind(file.isUnusable());
        file.onEnter(() -> model.compareWith(file.path()));
        file.getChildren().add(compare);
        HBox.setHgrow(file, Priority.ALWAYS);
        return new VBox(new Toolbar(title, file), Panes.column("comparison-notes", 2, state, flaws));
    }

    private VBox titled(String title, LiveTable<?> table) {
        table.sortInPlace();
        table.setAccessibleText(texts.text(title));
        table.setPlaceholder(new EmptyView(MaterialDesignC.COMPARE_HORIZONTAL, texts, "compare.empty"));
        VBox.setVgrow(table, Priority.ALWAYS);
        return new VBox(Labels.of(texts.text(title), "strip-title", "comparison-title"), table);
    }

    /** Updates the comparison for the displayed time. */
    @Override
    public void tick(long nowNanos) {
        model.tick(replay.offsetNanos());
        setCenter(model.totals().isPresent() ? tables : empty);
        state.pseudoClassStateChanged(FAILED, model.openingProperty().get().isProblem());
        flaws.setText(model.totals().map(this::limitsOf).orElse(""));
        state.setText(
                model.openingProperty().get() instanceof OpeningStatus.Shown
                        ? model.totals().map(this::lengths).orElse("")
                        : formatter.opening(model.openingProperty().get()));
    }

    private String limitsOf(List<RecordingTotals> both) {
        Stream<String> tooMany = both.stream()
                .filter(totals -> totals.leftOut() > 0)
                .map(totals -> texts.text(
                        "compare.many", totals.file().getFileName(), Formats.count(RecordingTotals.MAX_KEYS)));
        return Stream.concat(Stream.of(flawsOf(both.getLast())), tooMany)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private String flawsOf(RecordingTotals other) {
        String found = formatter.flaws(model.flawsOfOther());
        return found.isEmpty() ? "" : texts.text("compare.flaws", other.file().getFileName(), found);
    }

    /** Says which recording is A and which is B, each on a line of its own. */
    private String lengths(List<RecordingTotals> both) {
        return String.join("\n", describe("compare.a", both.getFirst()), describe("compare.b", both.getLast()));
    }

    private String describe(String name, RecordingTotals totals) {
        return texts.text(
                name,
                totals.file().getFileName(),
                Formats.duration(totals.lengthNanos()),
                Formats.count(totals.events()),
                Formats.count(totals.missed()));
    }
}
