package io.ticketing.app.ui.connect;

import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Texts;
import java.io.File;
import java.util.concurrent.Executor;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/** Profiles as files: to hand on, and to take in. */
final class ProfileFilesPane extends VBox {
    private final Texts texts;
    private final ConnectViewModel model;
    private final ProfileFiles files;
    private final Label note = Labels.paragraph("");

    ProfileFilesPane(Texts texts, ConnectViewModel model, Executor worker, Executor fx) {
        super(6);
        this.texts = texts;
        this.model = model;
        this.files = new ProfileFiles(worker, fx);
        Button take = new Button(texts.text("saved.import"));
        take.setOnAction(_ -> take());
        Button give = new Button(texts.text("saved.export"));
        give.setOnAction(_ -> give());
        getChildren().addAll(new FlowPane(8, 6, take, give), note);
    }

    private void give() {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName("ticketing-profiles.json");
        File to = chooser.showSaveDialog(getScene().getWindow());
        if (to != null) {
            files.export(model.profilesProperty().get().all(), to.toPath(), this::told);
        }
    }

    private void take() {
        File from = new FileChooser().showOpenDialog(getScene().getWindow());
        if (from != null) {
            files.read(from.toPath(), this::told);
        }
    }

    private void told(ProfileFiles.Done done) {
        note.setText(
                switch (done) {
                    case ProfileFiles.Done.Exported exported -> texts.text("saved.exported", exported.to());
                    case ProfileFiles.Done.NoProfiles none ->
                        texts.text("saved.unreadable", none.file(), none.problem());
                    case ProfileFiles.Done.Failed failed -> texts.text("saved.failed", failed.cause());
                    case ProfileFiles.Done.Imported imported -> {
                        model.take(imported.profiles());
                        yield texts.text("saved.imported", imported.profiles().size());
                    }
                });
    }
}
