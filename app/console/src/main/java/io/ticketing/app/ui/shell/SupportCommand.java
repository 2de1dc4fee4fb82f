package io.ticketing.app.ui.shell;

import io.ticketing.app.support.SupportBundle;
import io.ticketing.app.words.Texts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Collects a support bundle into a file that the operator chooses, and says what became of it. On the JavaFX thread. */
final class SupportCommand {
    private final Texts texts = Texts.beside(SupportCommand.class);
    private final SupportBundle bundle;
    private final Executor worker;
    private final Executor fx;
    private final Consumer<String> say;

    /**
     * A command that has collected nothing yet.
     *
     * @param worker writes the file
     * @param fx brings what became of it back to the JavaFX thread
     */
    SupportCommand(SupportBundle bundle, Executor worker, Executor fx, Consumer<String> say) {
        this.bundle = bundle;
        this.worker = worker;
        this.fx = fx;
        this.say = say;
    }

    /** Asks for the file, over this window. */
    void ask(@Nullable Window over) {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName("ticketing-support.zip");
        File chosen = chooser.showSaveDialog(over);
        if (chosen != null) {
            writeTo(chosen.toPath());
        }
    }

    /** Whoever chose a file that was there has been asked about it. */
    void writeTo(Path file) {
        worker.execute(() -> {
            String words = written(file);
            fx.execute(() -> say.accept(words));
        });
    }

    private String written(Path file) {
        try {
            bundle.replace(file);
            return texts.text("support.written", file);
        } catch (IOException failed) {
            return texts.text("support.failed", file, failed);
        }
    }
}
