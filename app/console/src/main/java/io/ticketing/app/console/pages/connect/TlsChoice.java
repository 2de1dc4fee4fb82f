package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.EnumChoiceBox;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.file.PathText;
import io.ticketing.tls.ClientTls;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/**
 * Lets the user choose whether a connection uses TLS and which certificates it trusts. A field for the CA file appears
 * when needed.
 */
final class TlsChoice extends VBox {
    private final EnumChoiceBox<Kind> kind;
    private final TextField caFile = new TextField();

    private enum Kind {
        OFF("tls.off"),
        SYSTEM_ROOTS("tls.system"),
        CA_FILE("tls.ca"),
        INSECURE("tls.insecure");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    TlsChoice(Texts texts) {
        super(4);
        kind = new EnumChoiceBox<>(shown -> texts.text(shown.text), Kind.values());
        kind.setId("connect-tls");
        caFile.setId("connect-ca-file");
        kind.setAccessibleText(texts.text("tls"));
        caFile.setPromptText(texts.text("tls.ca.prompt"));
        caFile.setAccessibleText(texts.text("tls.ca.prompt"));
        caFile.visibleProperty().bind(kind.valueProperty().isEqualTo(Kind.CA_FILE));
        caFile.managedProperty().bind(caFile.visibleProperty());

        getChildren().addAll(kind, caFile);
    }

    void onChange(Runnable changed) {
        kind.valueProperty().addListener(_ -> changed.run());
        caFile.textProperty().addListener(_ -> changed.run());
    }

    /** Returns the chosen TLS setting, or empty if the CA file is required but is blank or not a valid path. */
    Optional<ClientTls> value() {
        return switch (kind.getValue()) {
            case OFF -> Optional.of(new ClientTls.Off());
            case SYSTEM_ROOTS -> Optional.of(new ClientTls.SystemRoots());
            case INSECURE -> Optional.of(new ClientTls.Insecure());
            case CA_FILE -> typedFile().map(ClientTls.CaFile::new);
        };
    }

    private Optional<Path> typedFile() {
        try {
            return Optional.of(caFile.getText().strip())
                    .filter(text -> !text.isEmpty())
                    .map(PathText::readPasted);
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    void show(ClientTls tls) {
        switch (tls) {
            case ClientTls.Off _ -> kind.setValue(Kind.OFF);
            case ClientTls.SystemRoots _ -> kind.setValue(Kind.SYSTEM_ROOTS);
            case ClientTls.Insecure _ -> kind.setValue(Kind.INSECURE);
            case ClientTls.CaFile(Path file) -> {
                kind.setValue(Kind.CA_FILE);
                caFile.setText(file.toString());
            }
        }
    }
}
