package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Settings.Comfort;
import io.ticketing.app.ui.recordings.ReplayBar;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Does what the {@link Shortcuts} and the single letters stand for. On the JavaFX thread.
 *
 * @param openPalette opens the list of all commands
 * @param replay of the recording that is shown, if it is one
 */
record Keyboard(
        Navigation navigation,
        Workbench workbench,
        WindowDialogs dialogs,
        Runnable openPalette,
        Optional<ReplayBar> replay) {
    /** Letters are for whoever types, where something can be typed. */
    void press(KeyEvent event) {
        if (shortcut(event) || event.getTarget() instanceof TextInputControl) {
            return;
        }
        if (event.isControlDown() || event.isAltDown() || event.isMetaDown()) {
            return;
        }
        if (letter(event)) {
            event.consume();
        }
    }

    private boolean shortcut(KeyEvent event) {
        return lookShortcut(event) || dialogShortcut(event) || viewShortcut(event);
    }

    private boolean lookShortcut(KeyEvent event) {
        Appearance appearance = dialogs.appearance();
        if (Shortcuts.THEME.match(event)) {
            appearance.switchTheme();
        } else if (Shortcuts.isLarger(event)) {
            appearance.step(1);
        } else if (Shortcuts.isSmaller(event)) {
            appearance.step(-1);
        } else if (Shortcuts.USUAL_SIZE.match(event)) {
            appearance.resize(Comfort.USUAL_PERCENT);
        } else {
            return false;
        }
        return true;
    }

    private boolean dialogShortcut(KeyEvent event) {
        if (Shortcuts.isHelp(event)) {
            dialogs.openShortcuts();
        } else if (Shortcuts.EXPORT.match(event)) {
            dialogs.openExport();
        } else if (Shortcuts.PALETTE.match(event)) {
            openPalette.run();
        } else {
            return false;
        }
        return true;
    }

    private boolean viewShortcut(KeyEvent event) {
        Views views = navigation.views();
        List<String> ids = views.byDigit();
        for (int i = 0; i < ids.size(); i++) {
            if (Shortcuts.isView(i, event)) {
                views.open(ids.get(i));
                return true;
            }
        }
        return false;
    }

    /** Letters act on the selected key only while its table has the focus. */
    private boolean letter(KeyEvent event) {
        if ("?".equals(event.getText())) {
            dialogs.openShortcuts();
            return true;
        }
        if (event.getCode() == KeyCode.SLASH || "/".equals(event.getText())) {
            navigation.views().open(Views.KEYS);
            workbench.keys().focusFilter();
            return true;
        }
        return workbench.keys().isTableFocused() && tableLetter(event.getCode());
    }

    private boolean tableLetter(KeyCode code) {
        switch (code) {
            case A -> workbench.actions().acquire();
            case R -> workbench.actions().release();
            case F -> workbench.actions().forceRelease();
            case T -> navigation.showTimeLineOfSelectedKey();
            case SPACE -> replay.ifPresentOrElse(ReplayBar::playOrPause, workbench::pauseEvents);
            default -> {
                return false;
            }
        }
        return true;
    }
}
