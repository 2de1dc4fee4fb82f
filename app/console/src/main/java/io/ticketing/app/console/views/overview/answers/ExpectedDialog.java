package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.ExpectationText;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.PatternText;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.problem.InvalidValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Asks what is normal for the keys of a finding, and records the answer in the table of names. Use it only on the JavaFX thread. */
public final class ExpectedDialog {
    private static final double WIDTH = 560;
    private static final int HOLD_COLUMNS = 7;

    private final Texts texts = Texts.forPackageOf(ExpectedDialog.class);
    private final Finding finding;
    private final NamesViewModel names;
    private final Optional<Target> server;
    private final ConsoleDialog dialog;
    private final TextField keys = new TextField();
    private final TextField hold = new TextField();
    private final ToggleGroup choices = new ToggleGroup();
    private final Label problem = Labels.note("expected-problem", "problem");
    private final Button save;

    private ExpectedDialog(Window owner, Finding finding, List<PatternSummary> known, NamesViewModel names) {
        Proposal proposal = Proposal.of(finding, known);
        this.finding = finding;
        this.names = names;
        this.server = names.target();
        this.dialog = new ConsoleDialog(owner, "expected", texts.text("title"));
        this.save = ClickGuard.protect(dialog.addDefault("expected-save", texts.text("save"), this::save));
        dialog.addCancel("expected-cancel", texts.text("cancel"));
        keys.setId("expected-keys");
        keys.getStyleClass().add("mono");
        keys.setText(PatternText.escape(proposal.pattern().text()));
        dialog.setContent(
                WIDTH,
                new VBox(2, Labels.forControl(texts.text("keys"), keys, "hint"), keys, overlapNote(known)),
                holdChoice(proposal),
                useChoice(KeyUse.JOB, proposal),
                useChoice(KeyUse.LEADER, proposal),
                useChoice(KeyUse.MARKER, proposal),
                Labels.paragraph(texts.text("where")),
                problem);
    }

    /** Returns whether a declaration could explain the finding. */
    public static boolean canAnswer(Finding finding) {
        return Proposal.existsFor(finding);
    }

    /** Opens the dialog. It proposes one of the {@code known} patterns if the finding is about a single key. */
    public static void show(Window owner, Finding finding, List<PatternSummary> known, NamesViewModel names) {
        ExpectedDialog asking = new ExpectedDialog(owner, finding, known, names);
        asking.dialog.show((RadioButton) asking.choices.getSelectedToggle());
    }

    /** A wide pattern, such as the {@code *} of bare UUIDs, would also silence the warnings about unrelated keys. */
    private Label overlapNote(List<PatternSummary> known) {
        Label note = Labels.note("expected-overlap", "problem");
        note.textProperty().bind(keys.textProperty().map(typed -> overlap(typed, known)));
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        note.textProperty().addListener((_, _, _) -> dialog.growToFit());
        return note;
    }

    private String overlap(String typed, List<PatternSummary> known) {
        List<KeyPattern> chosen =
                PatternText.read(typed).stream().map(KeyPattern::new).toList();
        List<KeyPattern> others = known.stream()
                .map(PatternSummary::pattern)
                .filter(other -> !other.equals(PatternAccounts.OTHERS) && !chosen.contains(other))
                .filter(other -> chosen.stream().anyMatch(pattern -> pattern.matches(other.text())))
                .toList();
        return others.isEmpty()
                ? ""
                : texts.text("keys.overlap", others.size(), others.getFirst().shown());
    }

    private Node holdChoice(Proposal proposal) {
        RadioButton button =
                choice("expected-long", texts.text("hold"), proposal.use().isEmpty());
        hold.setId("expected-hold");
        hold.setAccessibleText(texts.text("hold.name"));
        hold.setPrefColumnCount(HOLD_COLUMNS);
        hold.setText(ExpectationText.written(proposal.longestHold()));
        hold.disableProperty().bind(button.selectedProperty().not());
        return new VBox(2, Panes.row(8, button, hold), meaningOf(button, texts.text("hold.meaning")));
    }

    private Node useChoice(KeyUse use, Proposal proposal) {
        UseFormatter uses = new UseFormatter();
        RadioButton button =
                choice("expected-" + use.id(), uses.name(use), proposal.use().equals(Optional.of(use)));
        button.setUserData(use);
        return new VBox(2, button, meaningOf(button, uses.meaning(use)));
    }

    private RadioButton choice(String id, String text, boolean isProposed) {
        RadioButton button = new RadioButton(text);
        button.setId(id);
        button.setToggleGroup(choices);
        button.setSelected(isProposed);
        // A radio button would keep Enter from the dialog's default button.
        button.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ENTER) {
                press.consume();
                button.setSelected(true);
                save.fire();
            }
        });
        return button;
    }

    private static Label meaningOf(RadioButton button, String sentence) {
        button.setAccessibleHelp(sentence);
        return Labels.paragraph(sentence, "hint", "choice-meaning");
    }

    private void save() {
        if (!server.equals(names.target())) {
            dialog.close();
            return;
        }
        try {
            List<NameRow> rows = NameRow.read(
                    choices.getSelectedToggle().getUserData() instanceof KeyUse use
                            ? Map.of(NameField.PATTERN, keys.getText(), NameField.USE, use.id())
                            : Map.of(NameField.PATTERN, keys.getText(), NameField.LONGEST_HOLD, hold.getText()));
            if (rows.stream().noneMatch(this::concernsFinding)) {
                refuse(texts.text("keys.other"));
                return;
            }
            save.setDisable(true);
            names.declare(rows, dialog::close, why -> refuse(Texts.localized(why)));
        } catch (InvalidValue wrong) {
            refuse(Texts.localized(wrong.problem()));
        }
    }

    private boolean concernsFinding(NameRow row) {
        KeyPattern typed = new KeyPattern(row.pattern());
        return finding.keys().isEmpty()
                || finding.pattern().equals(Optional.of(typed))
                || finding.keys().stream().anyMatch(typed::matches);
    }

    private void refuse(String why) {
        if (dialog.isShowing()) {
            save.setDisable(false);
            problem.setText(why);
            dialog.growToFit();
        }
    }
}
