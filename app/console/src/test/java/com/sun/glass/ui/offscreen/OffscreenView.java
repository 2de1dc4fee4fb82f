package com.sun.glass.ui.offscreen;

import com.sun.glass.events.MouseEvent;
import com.sun.glass.ui.headless.HeadlessView;

/** The content of a headless window. It makes the robot's mouse events look like those of a real mouse. */
final class OffscreenView extends HeadlessView {
    /** All windows share these, because a key or a button may be released in another window. */
    private static int heldKeys;

    private static int heldButtons;

    /** Keeps JavaFX from painting frames, which nobody would see. The snapshots that tests take are still painted. */
    @Override
    public boolean isClosed() {
        return true;
    }

    @Override
    protected void notifyKey(int type, int keyCode, char[] keyChars, int modifiers) {
        heldKeys = modifiers;
        super.notifyKey(type, keyCode, keyChars, modifiers);
    }

    /** The robot omits held keys and buttons, ignores modal dialogs, and reports each click as a touch that opens a menu. */
    @Override
    protected void notifyMouse(
            int type,
            int button,
            int x,
            int y,
            int xAbs,
            int yAbs,
            int modifiers,
            boolean isPopupTrigger,
            boolean isSynthesized) {
        if (type == MouseEvent.DOWN) {
            heldButtons |= modifiers;
        } else if (type == MouseEvent.UP) {
            heldButtons &= ~modifiers;
        }
        if (getWindow() != null && getWindow().isEnabled()) {
            boolean opensMenu = type == MouseEvent.DOWN && button == MouseEvent.BUTTON_RIGHT;
            super.notifyMouse(type, button, x, y, xAbs, yAbs, heldKeys | heldButtons, opensMenu, false);
        }
    }
}
