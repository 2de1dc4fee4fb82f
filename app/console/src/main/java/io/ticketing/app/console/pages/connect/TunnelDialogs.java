package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.connection.tunnel.LoginNotice;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.PasswordField;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Asks the questions of {@code ssh} in a dialog. The asking thread waits for the answer, and the dialog closes if that
 * thread is interrupted because the tunnel has ended. Do not call it on the JavaFX thread.
 */
public final class TunnelDialogs implements TunnelPrompts {
    static final double WIDTH = 520;

    private final Texts texts = Texts.forPackageOf(TunnelDialogs.class);
    private final Supplier<@Nullable Window> owner;
    private final Executor fx;
    private final LoginNoticeDialog notices;

    /**
     * Creates the prompts for a window.
     *
     * @param owner returns the window on the JavaFX thread
     * @param fx runs tasks on the JavaFX thread
     */
    public TunnelDialogs(Supplier<@Nullable Window> owner, Executor fx) {
        this.owner = owner;
        this.fx = fx;
        notices = new LoginNoticeDialog(owner, fx);
    }

    @Override
    public Optional<String> secret(String prompt) {
        return ask(Optional.empty(), answer -> showSecret(prompt, answer));
    }

    @Override
    public boolean confirm(String question) {
        return ask(false, answer -> showQuestion(question, answer));
    }

    @Override
    public Optional<LoginNotice> openNotice() {
        return Optional.of(notices.openNotice());
    }

    private <T> T ask(T declined, Consumer<CompletableFuture<T>> show) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        fx.execute(() -> {
            if (!answer.isDone()) {
                show.accept(answer);
            }
        });
        try {
            return answer.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            answer.complete(declined);
            return declined;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void showSecret(String prompt, CompletableFuture<Optional<String>> answer) {
        ConsoleDialog dialog = dialogFor(answer, Optional.empty(), texts.text("ask.secret"));
        PasswordField secret = new PasswordField();
        secret.setId("tunnel-secret");
        secret.setAccessibleText(prompt);
        dialog.setContent(
                WIDTH, new LoginText(prompt), secret, Labels.paragraph(texts.text("ask.secret.hint"), "hint"));
        dialog.addCancel("tunnel-decline", texts.text("prompt.cancel"));
        dialog.addDefault(
                "tunnel-accept", texts.text("passphrase.open"), () -> answer.complete(Optional.of(secret.getText())));
        dialog.onClosed(secret::clear);
        dialog.show(secret);
    }

    private void showQuestion(String question, CompletableFuture<Boolean> answer) {
        ConsoleDialog dialog = dialogFor(answer, false, texts.text("ask.question"));
        dialog.setContent(WIDTH, new LoginText(question), Labels.paragraph(texts.text("ask.question.hint"), "hint"));
        // The dialog may appear while the user is typing, which must not trust a host key.
        dialog.addConfirmation("tunnel-accept", texts.text("ask.yes"), () -> answer.complete(true));
        Button no = dialog.addCancel("tunnel-decline", texts.text("ask.no"));
        dialog.makeDefault(no);
        dialog.show(no);
    }

    /** Creates a dialog that closes once there is an answer, and that declines if it is closed first. */
    private <T> ConsoleDialog dialogFor(CompletableFuture<T> answer, T declined, String title) {
        ConsoleDialog dialog = new ConsoleDialog(owner.get(), "tunnel-dialog", title);
        dialog.onClosed(() -> answer.complete(declined));
        var _ = answer.thenRunAsync(dialog::close, fx);
        return dialog;
    }
}
