package io.ticketing.app.console.kit;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The system's dialog for choosing a file. Use it only on the JavaFX thread. */
public final class FileDialog {
    private final FileChooser chooser = new FileChooser();
    private final @Nullable Window owner;

    public FileDialog(@Nullable Window owner) {
        this.owner = owner;
    }

    public FileDialog titled(String title) {
        chooser.setTitle(title);
        return this;
    }

    /** Suggests a file's name, and starts in its directory if the text names one that exists. */
    public FileDialog suggesting(String file) {
        File suggested = new File(file);
        chooser.setInitialFileName(suggested.getName());
        File directory = suggested.getParentFile();
        if (directory != null && directory.isDirectory()) {
            chooser.setInitialDirectory(directory);
        }
        return this;
    }

    /** Adds a kind of file, with patterns such as {@code *.yaml}. The first kind is selected. */
    public FileDialog offering(String kind, String... patterns) {
        chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(kind, patterns));
        return this;
    }

    /** Asks for a file to read. The result is empty if the user cancels. */
    public Optional<Path> askToOpen() {
        return Optional.ofNullable(chooser.showOpenDialog(owner)).map(File::toPath);
    }

    /** Asks for a file to write, and for consent if it exists. The result is empty if the user cancels. */
    public Optional<Path> askToSave() {
        return Optional.ofNullable(chooser.showSaveDialog(owner)).map(File::toPath);
    }
}
