package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.recordings.ReplayBar;
import io.ticketing.app.console.shell.palette.CommandPalette;
import io.ticketing.app.operations.settings.Settings.DisplaySettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Handles the {@link Shortcuts} and the single-letter commands. Use it only on the JavaFX thread.
 *
 * @param palette the command palette, which has the keyboard to itself while it is open
 * @param replay the playback controls, if the window shows a recording
 */
record ShortcutHandler(
        Navigation navigation,
        KeysPage keysPage,
        WindowDialogs dialogs,
        CommandPalette palette,
        Optional<ReplayBar> replay) {
    void listenTo(Scene scene) {
        // A keystroke causes a pressed event and then a typed event. By the second, the command may have moved the
        // focus into a text field, so the typed event must be consumed too.
        AtomicBoolean wasCommand = new AtomicBoolean();
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            wasCommand.set(!palette.isOpen() && (shortcut(event) || (isFreeLetter(event) && letter(event))));
            if (wasCommand.get()) {
                event.consume();
            }
        });
        scene.addEventFilter(KeyEvent.KEY_TYPED, event -> {
            if (wasCommand.getAndSet(false)) {
                event.consume();
            }
        });
    }

    /**
     * Returns whether a key press may be a single-letter command. It is not one in a text field, or with Ctrl, Alt or
     * Meta held down.
     */
    private static boolean isFreeLetter(KeyEvent event) {
        return !(event.getTarget() instanceof TextInputControl
                || event.isControlDown()
                || event.isAltDown()
                || event.isMetaDown());
    }

    private boolean shortcut(KeyEvent event) {
        return appearanceShortcut(event) || dialogShortcut(event) || viewShortcut(event);
    }

    private boolean appearanceShortcut(KeyEvent event) {
        Appearance appearance = dialogs.appearance();
        if (Shortcuts.THEME.match(event)) {
            appearance.switchTheme();
        } else if (Shortcuts.isLarger(event)) {
            appearance.step(1);
        } else if (Shortcuts.isSmaller(event)) {
            appearance.step(-1);
        } else if (Shortcuts.DEFAULT_SIZE.match(event)) {
            appearance.resize(DisplaySettings.DEFAULT_PERCENT);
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
            palette.open();
        } else {
            return false;
        }
        return true;
    }

    private boolean viewShortcut(KeyEvent event) {
        Views views = navigation.views();
        List<ViewEntry> entries = views.inNavigationBar();
        for (int i = 0; i < entries.size(); i++) {
            if (Shortcuts.isView(i, event)) {
                views.open(entries.get(i));
                return true;
            }
        }
        return false;
    }

    /**
     * Handles a single-letter command. Letters act on the selected key while the Keys view is open. Space does so only
     * while the table has the focus, because it also presses buttons.
     */
    private boolean letter(KeyEvent event) {
        if ("?".equals(event.getText())) {
            dialogs.openShortcuts();
            return true;
        }
        if (event.getCode() == KeyCode.SLASH || "/".equals(event.getText())) {
            navigation.views().open(Views.KEYS);
            keysPage.keys().focusFilter();
            return true;
        }
        boolean acts = event.getCode() == KeyCode.SPACE
                ? keysPage.keys().isTableFocused()
                : navigation.views().isOpen(Views.KEYS);
        return acts && tableLetter(event.getCode());
    }

    private boolean tableLetter(KeyCode code) {
        switch (code) {
            case A -> keysPage.actions().acquire();
            case C -> keysPage.actions().cancelWait();
            case R -> keysPage.actions().release();
            case F -> keysPage.actions().forceRelease();
            case P -> keysPage.pin().toggle();
            case T -> navigation.showTimelineOfSelectedKey();
            case SPACE -> replay.ifPresentOrElse(ReplayBar::playOrPause, keysPage::pauseEvents);
            default -> {
                return false;
            }
        }
        return true;
    }
}
