package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.connection.tunnel.LoginNotice;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Shows the notices of all waiting logins of a window in one dialog, because a tunnel may start a program for each
 * port. Closing the dialog cancels those logins. Any thread may open and use a notice.
 */
final class LoginNoticeDialog {
    private static final int MAX_LINES = 40;

    private final Texts texts = Texts.forPackageOf(LoginNoticeDialog.class);
    private final Supplier<@Nullable Window> owner;
    private final Executor fx;

    /** This field and the next are accessed only on the JavaFX thread. */
    private final Map<Notice, List<String>> waiting = new LinkedHashMap<>();

    private @Nullable Shown shown;

    private record Shown(ConsoleDialog dialog, LoginText text) {}

    LoginNoticeDialog(Supplier<@Nullable Window> owner, Executor fx) {
        this.owner = owner;
        this.fx = fx;
    }

    LoginNotice openNotice() {
        return new Notice();
    }

    private void refresh() {
        String text = waiting.values().stream().flatMap(List::stream).distinct().collect(Collectors.joining("\n"));
        Shown open = shown;
        if (open == null) {
            shown = waiting.isEmpty() ? null : show(text);
        } else if (waiting.isEmpty()) {
            open.dialog().close();
        } else {
            open.text().show(text);
            open.dialog().growToFit();
        }
    }

    private Shown show(String instructions) {
        ConsoleDialog dialog = new ConsoleDialog(owner.get(), "tunnel-notice", texts.text("login.title"));
        LoginText text = new LoginText(instructions);
        dialog.setContent(TunnelDialogs.WIDTH, text, Labels.paragraph(texts.text("login.hint"), "hint"));
        dialog.addCancel("tunnel-cancel-login", texts.text("login.cancel"));
        dialog.keepOwnerUsable();
        dialog.onClosed(() -> {
            waiting.keySet().forEach(notice -> notice.isCancelled = true);
            waiting.clear();
            shown = null;
        });
        // The dialog may appear while the user is typing, so no button gets the focus.
        dialog.show(text);
        return new Shown(dialog, text);
    }

    private final class Notice implements LoginNotice {
        private volatile boolean isCancelled;

        @Override
        public void add(List<String> lines) {
            fx.execute(() -> {
                if (!isCancelled) {
                    List<String> all = waiting.computeIfAbsent(this, _ -> new ArrayList<>());
                    all.addAll(lines);
                    all.subList(0, Math.max(0, all.size() - MAX_LINES)).clear();
                    refresh();
                }
            });
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public void withdraw() {
            fx.execute(() -> {
                waiting.remove(this);
                refresh();
            });
        }
    }
}
