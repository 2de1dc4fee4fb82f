package io.ticketing.app.console.shell.help;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Explains a view with the resource string {@code view.ID}, and each of the view's terms with the string
 * {@code word.NAME}, which has the form "Term: meaning".
 */
public final class HelpDialog {
    private static final double WIDTH = 760;

    private HelpDialog() {}

    private static String termsOf(String viewId) {
        return switch (viewId) {
            case "overview" -> "incident finding severity holder lease failed normal threshold";
            case "keys" -> "key holder lease token queue owner gone force free";
            case "contention" -> "blocker behind caused convoy cycle heat pattern usual percentile late dies free";
            case "timeline" -> "moving selecting lane lease overrun elsewhere";
            case "events" -> "grant failed durations token raw row";
            case "cluster" -> "node leader term away health outage drill application";
            case "actions" -> "wait lease token force audit";
            case "learn" -> "key holder lease token queue resource row";
            case "start" -> "key holder lease token queue sandbox";
            case "connect" -> "observer access marks wire";
            case "recordings" -> "recording observer";
            case "compare" -> "recording grant failed";
            case "names" -> "prefix range runbook use reverse";
            default -> throw new IllegalArgumentException("No help terms are defined for the view " + viewId);
        };
    }

    /** Opens the help for the view with the given id and name. Call it on the JavaFX thread. */
    public static void show(@Nullable Window owner, String viewId, String viewName) {
        Texts texts = Texts.forPackageOf(HelpDialog.class);
        VBox content = new VBox(12, Labels.paragraph(texts.text("view." + viewId)));
        content.setId("help-words");
        for (String word : termsOf(viewId).split(" ", -1)) {
            String[] parts = texts.text("word." + word).split(": ", 2);
            content.getChildren().add(row(parts[0], parts[1]));
        }
        ConsoleDialog dialog = new ConsoleDialog(owner, "help-dialog", texts.text("title", viewName));
        dialog.setContent(WIDTH, content);
        dialog.show(dialog.addClose());
    }

    private static Node row(String term, String meaning) {
        Label explanation = Labels.paragraph(meaning);
        HBox.setHgrow(explanation, Priority.ALWAYS);
        HBox row = new HBox(Labels.paragraph(term, "strip-title", "help-term"), explanation);
        row.getStyleClass().add("help-row");
        return row;
    }
}
