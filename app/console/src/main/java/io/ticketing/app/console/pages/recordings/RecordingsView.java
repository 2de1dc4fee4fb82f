package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.RecordingStatus;
import io.ticketing.file.UserFolders;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Records what this console observes, and opens recordings. */
public final class RecordingsView extends BorderPane implements View {
    private static final List<Integer> LIMITS = List.of(10, 100, 500, 1_000, 5_000, 20_000, 100_000);
    private static final PseudoClass FAILED = PseudoClass.getPseudoClass("failed");
    private static final int DEFAULT_LIMIT = 1_000;
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'ticketing-'yyyy-MM-dd-HHmm'.rec'", Locale.ROOT);

    private final Texts texts = Texts.forPackageOf(RecordingsView.class);
    private final RecordingFormatter formatter = new RecordingFormatter(texts);
    private final RecordingsViewModel model;
    private final FileRow newFile = new FileRow(texts, "recordings-new", texts.text("file"), true);
    private final ComboBox<Integer> limit =
            Inputs.list("recordings-limit", LIMITS, DEFAULT_LIMIT, size -> Formats.size(size * 1024L * 1024));
    private final Button record = ClickGuard.protect(new Button());
    private final Label status = Labels.note("recordings-status");
    private final Label problem = Labels.note("recordings-problem", "problem");
    private final FileRow oldFile = new FileRow(texts, "recordings-old", texts.text("file"), false);
    private final Label opening = Labels.note("recordings-opening", "opening-status");

    public RecordingsView(RecordingsViewModel model) {
        this.model = model;
        setTop(new Toolbar(Labels.of(texts.text("title"), "view-title")));
        setCenter(Panes.scrolling(Panes.column("card-column", 0, recording(), opening())));
        model.statusProperty().addListener((_, before, now) -> changed(before, now));
        Inputs.acceptFiles(this, files -> {
            oldFile.set(files.getFirst());
            open();
        });
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null && newFile.isUnusable().get()) {
                suggest();
            }
        });
    }

    private Node recording() {
        limit.setMinWidth(Region.USE_PREF_SIZE);
        record.setId("recordings-record");
        record.setMinWidth(Region.USE_PREF_SIZE);
        record.setOnAction(_ -> recordOrStop());
        showRecordButton(false);
        Toolbar controls =
                new Toolbar(record, Panes.spacer(), Panes.row(8, Labels.forControl(texts.text("limit"), limit), limit));
        return card("record.title", "record.text", newFile, controls, status, problem);
    }

    private void showRecordButton(boolean isRecording) {
        String text = texts.text(isRecording ? "stop" : "record");
        if (!text.equals(record.getText())) {
            record.setText(text);
            record.setGraphic(Icons.of(isRecording ? MaterialDesignS.STOP : MaterialDesignR.RECORD_CIRCLE_OUTLINE));
        }
    }

    private Node opening() {
        oldFile.onEnter(this::open);
        Button open =
                Buttons.of("recordings-open", texts.text("open"), MaterialDesignF.FOLDER_OPEN_OUTLINE, this::open);
        open.disableProperty().bind(oldFile.isUnusable());
        return card("open.title", "open.text", oldFile, open, opening);
    }

    private VBox card(String title, String text, Node... parts) {
        Label explanation = Labels.paragraph(texts.text(text), "hint");
        VBox card = new Card(Labels.title(texts.text(title)), explanation);
        card.getChildren().addAll(parts);
        return card;
    }

    private void suggest() {
        newFile.set(UserFolders.ofThisProcess()
                .forSaving()
                .resolve(NAME.format(LocalDateTime.now(ZoneId.systemDefault()))));
    }

    private void recordOrStop() {
        if (model.isRecording()) {
            model.stop();
        } else {
            model.start(newFile.path(), limit.getValue());
        }
    }

    private void open() {
        model.open(oldFile.path());
    }

    /**
     * When a recording ends, puts its file into the field for opening, because the user most likely wants to open it
     * next.
     */
    private void changed(RecordingStatus before, RecordingStatus now) {
        if (now instanceof RecordingStatus.Ended ended && before instanceof RecordingStatus.Running) {
            oldFile.set(ended.file());
            suggest();
        }
    }

    @Override
    public void accept(Frame frame) {
        model.accept(frame);
    }

    /** Updates the controls, including the duration and the size of the running recording. */
    @Override
    public void tick(long nowNanos) {
        model.tick();
        boolean isRecording = model.isRecording();
        showRecordButton(isRecording);
        record.setDisable(!isRecording
                && (!model.connectedProperty().get() || newFile.isUnusable().get()));
        newFile.lock(isRecording);
        limit.setDisable(isRecording);
        boolean mayRecord = isRecording || model.connectedProperty().get();
        status.setText(
                mayRecord || !(model.statusProperty().get() instanceof RecordingStatus.Off)
                        ? formatter.status(model.statusProperty().get(), nowNanos)
                        : texts.text("status.blind"));
        problem.setText(formatter.problem(model.statusProperty().get()));
        opening.setText(formatter.opening(model.openingProperty().get()));
        opening.pseudoClassStateChanged(FAILED, model.openingProperty().get().isProblem());
    }
}
