package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.fx.Browser;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.WrappingRow;
import io.ticketing.app.drills.byhand.TestRecord;
import io.ticketing.app.drills.byhand.TestWords;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Sums the test up in a row of figures, and says what came of saving it or of playing a plan. */
public final class TestSummaryPane extends VBox {
    /** The page of the test lists all differences. */
    private static final int MAX_SENTENCES = 4;

    private final Texts texts = Texts.forPackageOf(TestSummaryPane.class);
    private final TestViewModel test;
    private final WrappingRow figures = new WrappingRow("event-facts");
    private final Label comparison = Labels.note("test-comparison");
    private final Label note = Labels.note("test-note", "hint");
    private final Hyperlink open = new Hyperlink(texts.text("test.open"));
    private List<TestWords.Figure> shown = List.of();

    public TestSummaryPane(TestViewModel test) {
        super(4);
        this.test = test;
        figures.setId("test-figures");
        open.setId("test-open");
        open.setMinWidth(USE_PREF_SIZE);
        open.setOnAction(_ -> test.page().ifPresent(page -> Browser.open(page.toUri())));
        HBox noteRow = Panes.row(8, open, note);
        noteRow.visibleProperty().bind(note.textProperty().isNotEmpty());
        Stream.of(this, figures, open, noteRow)
                .forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        getStyleClass().add("test-summary");
        setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(comparison, figures, noteRow);
    }

    /** Updates the pane, which is hidden while it has nothing to say. */
    public void refresh() {
        TestRecord record = test.record();
        TestWords words = new TestWords(record);
        List<TestWords.Figure> next = record.isEmpty() ? List.of() : words.figures();
        if (!next.equals(shown)) {
            shown = next;
            figures.getChildren()
                    .setAll(next.stream().map(TestSummaryPane::figure).toList());
        }
        figures.setVisible(!next.isEmpty());
        List<String> sentences = record.repeated().map(words::comparison).orElse(List.of());
        comparison.setText(sentences.stream().limit(MAX_SENTENCES).collect(Collectors.joining("\n")));
        ItemLists.update(
                comparison.getStyleClass(), List.of("label", sentences.size() > 1 ? "drill-wrong" : "strip-title"));
        note.setText(test.note());
        open.setVisible(test.page().isPresent());
        setVisible(!next.isEmpty() || !sentences.isEmpty() || !note.getText().isEmpty());
    }

    private static Node figure(TestWords.Figure figure) {
        return new HBox(
                4,
                Labels.uncut(figure.name(), "fact-name"),
                Labels.uncut(figure.value(), figure.isBad() ? "drill-wrong" : "plain"));
    }
}
