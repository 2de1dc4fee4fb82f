package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.VBox;

/** Lists the last declarations of the table of names that have the form of an answer, each with a button that undoes it. */
public final class ExpectedList extends VBox {
    private static final int MAX_LINES = 3;

    private final Texts texts = Texts.forPackageOf(ExpectedList.class);
    private final NamesViewModel names;
    private final VBox lines = new VBox(4);
    private final Hyperlink all = new Hyperlink();
    private List<NameRow> shown = List.of();
    private Locale language = Locale.getDefault();

    public ExpectedList(NamesViewModel names, Runnable openNames) {
        this.names = names;
        setId("findings-expected");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        all.setId("expected-all");
        all.setOnAction(_ -> openNames.run());
        all.managedProperty().bind(all.visibleProperty());
        getChildren().addAll(Labels.title(texts.text("expected")), lines, all);
    }

    /** Shows the current rows. The call is cheap if they have not changed. */
    public void refresh() {
        if (shown.equals(names.rows()) && language.equals(Locale.getDefault())) {
            return;
        }
        shown = names.rows();
        language = Locale.getDefault();
        List<NameRow> answers = shown.reversed().stream()
                .filter(row -> !row.hasService() && !row.pattern().isEmpty())
                .toList();
        lines.getChildren()
                .setAll(answers.stream().limit(MAX_LINES).map(this::line).toList());
        all.setText(texts.text("all", answers.size()));
        all.setVisible(answers.size() > MAX_LINES);
        setVisible(!answers.isEmpty());
    }

    private Node line(NameRow row) {
        String sentence = names.isPersonal(row) ? texts.text("line.personal", sentence(row)) : sentence(row);
        Button undo = ClickGuard.protect(Buttons.of("expected-undo", texts.text("undo"), () -> names.withdraw(row)));
        undo.setAccessibleText(texts.text("undo.name", sentence));
        return Panes.row(8, undo, Labels.paragraph(sentence));
    }

    private String sentence(NameRow row) {
        String keys = KeyText.escaped(row.pattern());
        String hold = NameField.LONGEST_HOLD.of(row);
        return row.expectation()
                .use()
                .map(use -> texts.text("noun." + use.id()))
                .map(use ->
                        hold.isEmpty() ? texts.text("line.use", keys, use) : texts.text("line.both", keys, use, hold))
                .orElseGet(() -> texts.text("line.hold", keys, hold));
    }
}
