package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The dialog for editing thresholds. Each change takes effect at once, so its only button is Close. Use it only on the
 * JavaFX thread.
 */
public final class ThresholdsDialog {
    private static final double WIDTH = 560;

    private ThresholdsDialog() {}

    public static void show(@Nullable Window owner, ThresholdsForm form) {
        Texts texts = Texts.forPackageOf(ThresholdsDialog.class);
        form.syncWithSettings();
        ThresholdsEditor editor = new ThresholdsEditor(form);
        ConsoleDialog dialog = new ConsoleDialog(owner, "thresholds", texts.text("thresholds"));
        dialog.setContent(WIDTH, editor);
        dialog.addClose();
        dialog.onClosed(editor.follow(dialog::fit)::unsubscribe);
        dialog.show();
        editor.focusField();
    }
}
