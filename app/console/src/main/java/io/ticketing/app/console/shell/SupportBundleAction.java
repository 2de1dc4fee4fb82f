package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.support.bundle.SupportBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Writes a support bundle to a file that the operator chooses, and reports the result. Use it only on the JavaFX
 * thread.
 */
final class SupportBundleAction {
    private final Texts texts = Texts.forPackageOf(SupportBundleAction.class);
    private final SupportBundle bundle;
    private final Executor worker;
    private final Executor fx;
    private final Notifier notifier;

    /**
     * Creates the command.
     *
     * @param worker writes the file
     * @param fx runs tasks on the JavaFX thread
     */
    SupportBundleAction(SupportBundle bundle, Executor worker, Executor fx, Notifier notifier) {
        this.bundle = bundle;
        this.worker = worker;
        this.fx = fx;
        this.notifier = notifier;
    }

    /** Opens a file chooser over the given window, and writes the bundle to the chosen file. */
    void ask(@Nullable Window over) {
        new FileDialog(over).suggesting("ticketing-support.zip").askToSave().ifPresent(this::writeTo);
    }

    /** Writes the bundle and overwrites an existing file, which the file chooser has already asked about. */
    void writeTo(Path file) {
        worker.execute(() -> {
            try {
                bundle.replace(file);
                fx.execute(() -> notifier.inform(texts.text("support.written", file)));
            } catch (IOException failed) {
                fx.execute(() -> notifier.warn(texts.text("support.failed", file, failed)));
            }
        });
    }
}
