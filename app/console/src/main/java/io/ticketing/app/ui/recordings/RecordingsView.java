package io.ticketing.app.ui.recordings;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.recording.RecordingStatus;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.ListWords;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.file.UserFolders;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** How was it then? Records what this console sees, and opens what was recorded. */
public final class RecordingsView extends VBox {
    private static final List<Integer> LIMITS = List.of(10, 100, 500, 1_000, 5_000, 20_000, 100_000);
    private static final int USUAL_LIMIT = 1_000;
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'ticketing-'yyyy-MM-dd-HHmm'.rec'", Locale.ROOT);

    private final Texts texts = Texts.beside(RecordingsView.class);
    private final RecordingWords words = new RecordingWords(texts);
    private final RecordingsViewModel model;
    private final FileRow newFile = new FileRow(texts, "recordings-new", true);
    private final ComboBox<Integer> limit = new ComboBox<>();
    private final Button record = new Button();
    private final Label status = line("recordings-status", "plain");
    private final Label trouble = line("recordings-trouble", "problem");
    private final FileRow oldFile = new FileRow(texts, "recordings-old", false);
    private final Label opening = line("recordings-opening", "plain");

    /** A view of this. */
    public RecordingsView(RecordingsViewModel model) {
        this.model = model;
        getStyleClass().add("form-pane");
        Label title = new Label(texts.text("title"));
        title.getStyleClass().add("view-title");
        getChildren().addAll(title, recording(), opening());
        model.statusProperty().addListener((_, before, now) -> changed(before, now));
        setOnDragOver(RecordingsView::welcome);
        setOnDragDropped(this::dropped);
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null && newFile.isUnusable().get()) {
                suggest();
            }
        });
    }

    private static Label line(String id, String style) {
        Label label = new Label();
        label.setId(id);
        label.getStyleClass().add(style);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        label.managedProperty().bind(label.textProperty().isNotEmpty());
        return label;
    }

    private Node recording() {
        limit.setId("recordings-limit");
        limit.getItems().setAll(LIMITS);
        limit.setValue(USUAL_LIMIT);
        limit.setConverter(new ListWords<>(mebibytes -> texts.text("mebibytes", Formats.count(mebibytes))));
        limit.setMinWidth(Region.USE_PREF_SIZE);
        Label limitLabel = new Label(texts.text("limit"));
        limitLabel.setLabelFor(limit);
        limitLabel.setMinWidth(Region.USE_PREF_SIZE);
        record.setId("recordings-record");
        record.setMinWidth(Region.USE_PREF_SIZE);
        record.setOnAction(_ -> recordOrStop());
        newFile.getChildren().addAll(limitLabel, limit, record);
        return card("record.title", "record.text", newFile, status, trouble);
    }

    private Node opening() {
        oldFile.onEnter(this::open);
        Button open = new Button(texts.text("open"), Icons.of(MaterialDesignF.FOLDER_OPEN_OUTLINE));
        open.setId("recordings-open");
        open.setMinWidth(Region.USE_PREF_SIZE);
        open.disableProperty().bind(oldFile.isUnusable());
        open.setOnAction(_ -> open());
        oldFile.getChildren().add(open);
        return card("open.title", "open.text", oldFile, opening);
    }

    private VBox card(String title, String text, Node... parts) {
        Label head = new Label(texts.text(title));
        head.getStyleClass().add("strip-title");
        Label explanation = new Label(texts.text(text));
        explanation.getStyleClass().add("hint");
        explanation.setWrapText(true);
        explanation.setMinHeight(Region.USE_PREF_SIZE);
        VBox card = new VBox(head, explanation);
        card.getChildren().addAll(parts);
        card.getStyleClass().add("card");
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

    /** What was recorded just now is what is opened most likely. */
    private void changed(RecordingStatus before, RecordingStatus now) {
        if (now instanceof RecordingStatus.Ended ended && before instanceof RecordingStatus.Running) {
            oldFile.set(ended.file());
            suggest();
        }
    }

    private static void welcome(DragEvent event) {
        if (event.getDragboard().hasFiles()) {
            event.acceptTransferModes(TransferMode.COPY);
        }
        event.consume();
    }

    private void dropped(DragEvent event) {
        event.getDragboard().getFiles().stream().limit(1).forEach(file -> {
            oldFile.set(file.toPath());
            open();
        });
        event.setDropCompleted(true);
        event.consume();
    }

    /** Shows what happened since the last frame. */
    public void accept(Frame frame) {
        model.accept(frame);
    }

    /** Lets the time and the size of the recording grow. */
    public void tick(long nowNanos) {
        model.tick();
        boolean isRecording = model.isRecording();
        record.setText(texts.text(isRecording ? "stop" : "record"));
        record.setGraphic(Icons.of(isRecording ? MaterialDesignS.STOP : MaterialDesignR.RECORD_CIRCLE_OUTLINE));
        record.setDisable(!isRecording
                && (!model.connectedProperty().get() || newFile.isUnusable().get()));
        newFile.lock(isRecording);
        limit.setDisable(isRecording);
        boolean mayRecord = isRecording || model.connectedProperty().get();
        status.setText(
                mayRecord || !(model.statusProperty().get() instanceof RecordingStatus.Off)
                        ? words.status(model.statusProperty().get(), nowNanos)
                        : texts.text("status.blind"));
        trouble.setText(words.trouble(model.statusProperty().get()));
        opening.setText(words.opening(model.openingProperty().get()));
    }
}
