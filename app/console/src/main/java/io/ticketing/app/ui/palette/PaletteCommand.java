package io.ticketing.app.ui.palette;

/**
 * Something that can be done.
 *
 * @param title in the operator's words; what is searched
 * @param shortcut the keys that do the same, empty for none
 * @param off why it cannot be done now, empty if it can
 * @param action does it, on the JavaFX thread
 */
public record PaletteCommand(String title, String shortcut, String off, Runnable action) {
    /** One that can be done. */
    public PaletteCommand(String title, String shortcut, Runnable action) {
        this(title, shortcut, "", action);
    }

    /** Whether it can be done now. */
    public boolean isOn() {
        return off.isEmpty();
    }
}
