package io.ticketing.app.desktop;

import io.ticketing.app.words.Markup;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Notices of the Linux desktops, by their own command. Where it is missing, or nobody on the desktop shows notices, they are
 * handed back. Safe for any thread.
 */
public final class NotifySend implements DesktopNotices {
    private static final String COMMAND = "notify-send";
    /** Where no desktop listens, the command waits for one. */
    private static final long PATIENCE_SECONDS = 3;

    private final String command;
    private final Executor fx;

    /** @param fx runs what is to be done instead on the JavaFX thread */
    public NotifySend(Executor fx) {
        this(COMMAND, fx);
    }

    NotifySend(String command, Executor fx) {
        this.command = command;
        this.fx = fx;
    }

    @Override
    public void offer(String title, String text, Runnable otherwise) {
        Thread.ofVirtual().name("desktop-notice").start(() -> {
            if (!isShown(title, text)) {
                fx.execute(otherwise);
            }
        });
    }

    private boolean isShown(String title, String text) {
        try {
            // Desktops read markup in a text, and the command before them reads escapes; the name of a key is neither.
            String body = Markup.escaped(text).replace("\\", "\\\\");
            Process process = new ProcessBuilder(
                            List.of(command, "--app-name=Ticketing", "--icon=ticketing", "--", title, body))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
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
