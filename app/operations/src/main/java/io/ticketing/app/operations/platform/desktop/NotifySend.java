package io.ticketing.app.operations.platform.desktop;

import io.ticketing.app.operations.platform.words.Markup;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Shows notifications on Linux desktops with the {@code notify-send} command. If the command is missing or no
 * notification service is running, the caller's fallback action is run instead. This class is thread-safe.
 */
public final class NotifySend implements DesktopNotifier {
    private static final String COMMAND = "notify-send";
    /** The timeout for the command, which blocks if no notification service is running. */
    private static final long TIMEOUT_SECONDS = 3;

    private final String command;
    private final Executor fx;

    /**
     * Creates an instance.
     *
     * @param fx runs the caller's fallback action on the JavaFX thread when a notification cannot be shown
     */
    public NotifySend(Executor fx) {
        this(COMMAND, fx);
    }

    NotifySend(String command, Executor fx) {
        this.command = command;
        this.fx = fx;
    }

    @Override
    public void show(String title, String text, Runnable otherwise) {
        Thread.ofVirtual().name("desktop-notice").start(() -> {
            if (!tryShow(title, text)) {
                fx.execute(otherwise);
            }
        });
    }

    private boolean tryShow(String title, String text) {
        try {
            // The desktop interprets markup and notify-send interprets backslashes. Escape both, so that a key is shown
            // literally.
            String body = Markup.escaped(text).replace("\\", "\\\\");
            Process process = new ProcessBuilder(
                            List.of(command, "--app-name=Ticketing", "--icon=ticketing", "--", title, body))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return process.exitValue() == 0;
            }
            process.destroyForcibly();
            return false;
        } catch (IOException missing) {
            return false;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
