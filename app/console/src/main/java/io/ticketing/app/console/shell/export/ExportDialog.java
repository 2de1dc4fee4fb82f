package io.ticketing.app.console.shell.export;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Dialogs;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Painter;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ExportOutcome;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.Picture;
import io.ticketing.app.operations.output.export.PictureFormat;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Asks what to export to which file, writes the file and shows the outcome. Use it only on the JavaFX thread. */
public final class ExportDialog {
    private static final double TEXT_WIDTH = 440;
    private static final double FILE_WIDTH = 340;
    private static final String BLANK_LINE = "\u00a0";
    /** The maximum number of unreadable files that the outcome lists by name. The others are only counted. */
    private static final int MAX_NAMED = 3;

    private final Texts texts = Texts.forPackageOf(ExportDialog.class);
    private final ThemeColours colours = new ThemeColours();
    private final ConsoleDialog dialog;
    private final Label note = new Label(BLANK_LINE);
    private final ExportViewModel model;
    private final BooleanBinding running;

    private ExportDialog(
            @Nullable Window owner,
            List<Exportable> offers,
            Supplier<InsightSnapshot> insight,
            Path folder,
            Executor worker,
            Executor fx) {
        this.dialog = new ConsoleDialog(owner, "export-dialog", texts.text("title"));
        this.model = new ExportViewModel(
                offers,
                insight,
                new ExportViewModel.ExportEnvironment(folder, ZoneId.systemDefault(), Instant.now()),
                this::picture,
                worker,
                fx);
        this.running = Bindings.createBooleanBinding(model::isRunning, model.noteProperty());
    }

    /**
     * Opens the dialog.
     *
     * @param offers what can be exported; there must be at least one, and the first is preselected
     * @param insight supplies the newest results of the analysis
     * @param folder the directory for files that are named without one
     * @param worker writes the files, which may take long
     * @param fx runs tasks on the JavaFX thread
     */
    public static void show(
            @Nullable Window owner,
            List<Exportable> offers,
            Supplier<InsightSnapshot> insight,
            Path folder,
            Executor worker,
            Executor fx) {
        new ExportDialog(owner, offers, insight, folder, worker, fx).open();
    }

    private Picture picture(Drawing drawing, PictureFormat format) {
        return switch (format) {
            case SVG -> new Picture.Vector(drawing, colours.asText());
            case PNG -> Painter.pixels(drawing, colours);
        };
    }

    private void open() {
        // A large export takes minutes, and the console must stay usable meanwhile.
        dialog.keepOwnerUsable();
        GridPane grid = new GridPane();
        grid.getStyleClass().add("form-grid");
        add(grid, "what", contentChoice());
        add(grid, "format", formats());
        add(grid, "file", file());
        Label zone = Labels.of(texts.text("zone", ZoneId.systemDefault().getId()), "hint");
        // Only the tables contain times as text.
        zone.visibleProperty().bind(model.chosenProperty().map(_ -> model.isTable()));
        note.setId("export-note");
        Dialogs.wrap(zone, TEXT_WIDTH);
        Dialogs.wrap(note, TEXT_WIDTH);
        grid.add(zone, 1, grid.getRowCount());
        grid.add(note, 1, grid.getRowCount());
        grid.getChildren().add(colours.node());
        dialog.setContent(grid);
        dialog.addAside("export-stop", texts.text("stop"), model::stop)
                .visibleProperty()
                .bind(running);
        dialog.addConfirmation("export-replace", texts.text("replace"), model::replace)
                .visibleProperty()
                .bind(model.noteProperty().map(said -> said instanceof ExportStatus.FileExists));
        // A second click would find the file that the first has written, and hide the outcome behind a question.
        Button export = ClickGuard.protect(dialog.addDefault("export-button", texts.text("export"), model::export));
        export.disableProperty().bind(running);
        dialog.addCancel("export-close", texts.text("close"));
        model.noteProperty().addListener((_, _, said) -> showNote(said));
        dialog.onClosed(model::stop);
        dialog.show(export);
    }

    private void add(GridPane grid, String name, Node control) {
        control.disableProperty().bind(running);
        grid.addRow(grid.getRowCount(), Labels.forControl(texts.text(name), control), control);
    }

    private Node contentChoice() {
        ComboBox<Exportable> box = Inputs.list(
                "export-what", model.offers(), model.offers().getFirst(), offer -> texts.text("what." + offer.id()));
        box.setMaxWidth(Double.MAX_VALUE);
        box.valueProperty().bindBidirectional(model.chosenProperty());
        return box;
    }

    private Node formats() {
        Node tables = Segments.of("export", one -> texts.text("format." + one), model.tableFormatProperty());
        Node pictures = Segments.of("export", one -> texts.text("format." + one), model.pictureFormatProperty());
        Runnable choose = () -> {
            tables.setVisible(model.isTable());
            pictures.setVisible(!model.isTable());
        };
        model.chosenProperty().addListener(_ -> choose.run());
        choose.run();
        StackPane either = new StackPane(tables, pictures);
        either.setAlignment(Pos.CENTER_LEFT);
        return either;
    }

    private Node file() {
        TextField typed = new TextField();
        typed.setId("export-file");
        typed.textProperty().bindBidirectional(model.fileProperty());
        typed.setAccessibleText(texts.text("file"));
        Ems.prefWidth(typed, FILE_WIDTH);
        HBox.setHgrow(typed, Priority.ALWAYS);
        Button choose = Buttons.of("export-choose", texts.text("choose"), this::choose);
        return Panes.row(8, typed, choose);
    }

    /** Opens the system's file chooser, which itself asks before a file is overwritten. */
    private void choose() {
        new FileDialog(dialog.window())
                .titled(texts.text("title"))
                .suggesting(model.fileProperty().get())
                .askToSave()
                .ifPresent(file -> model.fileProperty().set(file.toString()));
    }

    private void showNote(ExportStatus said) {
        note.setText(describe(said));
        note.getStyleClass().setAll("label", isProblem(said) ? "problem" : "hint");
        dialog.growToFit();
    }

    private static boolean isProblem(ExportStatus said) {
        return switch (said) {
            case ExportStatus.InvalidFileName _, ExportStatus.NoContent _ -> true;
            case ExportStatus.Ended(ExportOutcome.Failed _) -> true;
            case ExportStatus.Ended(ExportOutcome.Written written) ->
                !written.leftOut().isEmpty();
            case ExportStatus.Idle _,
                    ExportStatus.Running _,
                    ExportStatus.FileExists _,
                    ExportStatus.Ended(ExportOutcome.Cancelled _) -> false;
        };
    }

    /**
     * Formats the export's status. An empty status still takes up a line, so that the button does not move from under
     * the mouse when text appears.
     */
    private String describe(ExportStatus said) {
        return switch (said) {
            case ExportStatus.Idle _ -> BLANK_LINE;
            case ExportStatus.Running(long rows) ->
                rows == 0 ? texts.text("running") : texts.text("running.rows", Formats.count(rows));
            case ExportStatus.InvalidFileName(String typed) -> texts.text("noname", typed);
            case ExportStatus.NoContent(boolean isAwaited) -> texts.text(isAwaited ? "awaited" : "missing");
            case ExportStatus.FileExists(Path there) -> texts.text("there", there);
            case ExportStatus.Ended(ExportOutcome.Written written) -> describe(written);
            case ExportStatus.Ended(ExportOutcome.Cancelled(Path stopped)) -> texts.text("stopped", stopped);
            case ExportStatus.Ended(ExportOutcome.Failed(Path failed, Problem cause)) ->
                texts.text("failed", failed, cause);
        };
    }

    private String describe(ExportOutcome.Written written) {
        if (!model.isTable()) {
            return texts.text("written", written.file());
        }
        String rows = Formats.count(written.rows());
        List<Problem> leftOut = written.leftOut();
        return leftOut.isEmpty()
                ? texts.text("written.rows", rows, written.file())
                : texts.text(
                        "written.partly",
                        rows,
                        written.file(),
                        Formats.count(leftOut.size()),
                        leftOut.stream().limit(MAX_NAMED).map(Texts::localized).collect(Collectors.joining("\n")));
    }
}
