package io.ticketing.app.ui.palette;

/**
 * A command that the palette offers.
 *
 * @param title the text that is displayed and searched
 * @param shortcut the equivalent keyboard shortcut, or an empty string
 * @param disabledReason why the command is disabled, or an empty string if it is enabled
 * @param action runs the command on the JavaFX thread
 */
public record PaletteCommand(String title, String shortcut, String disabledReason, Runnable action) {
    /** Creates an enabled command. */
    public PaletteCommand(String title, String shortcut, Runnable action) {
        this(title, shortcut, "", action);
    }

    /** Returns whether the command is enabled. */
    public boolean isEnabled() {
        return disabledReason.isEmpty();
    }
}
