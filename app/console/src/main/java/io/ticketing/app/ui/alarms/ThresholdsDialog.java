package io.ticketing.app.ui.alarms;

import io.ticketing.app.ui.kit.Dialogs;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.words.Texts;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * The dialog for editing thresholds. Each change takes effect at once, so its only button is Close. Use it only on the
 * JavaFX thread.
 */
public final class ThresholdsDialog {
    private static final double WIDTH = 520;

    private ThresholdsDialog() {}

    public static void show(@Nullable Window owner, ThresholdsForm form) {
        Texts texts = Texts.forPackageOf(ThresholdsDialog.class);
        form.syncWithSettings();
        ThresholdsEditor editor = new ThresholdsEditor(form);
        Ems.prefWidth(editor, WIDTH);
        Dialog<ButtonType> dialog = new Dialog<>();
        Dialogs.setOwner(dialog, owner);
        dialog.setTitle(texts.text("thresholds"));
        DialogPane pane = dialog.getDialogPane();
        pane.setContent(editor);
        pane.getButtonTypes().add(ButtonType.CLOSE);
        pane.lookupButton(ButtonType.CLOSE).setId("thresholds-close");
        Subscription following = editor.follow(() -> Dialogs.fit(pane));
        dialog.setOnHidden(_ -> following.unsubscribe());
        dialog.show();
        editor.focusField();
    }
}
