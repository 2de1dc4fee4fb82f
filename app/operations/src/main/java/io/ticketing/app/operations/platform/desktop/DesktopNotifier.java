package io.ticketing.app.operations.platform.desktop;

/** Shows desktop notifications, which are visible whichever window is in front. */
@FunctionalInterface
public interface DesktopNotifier {
    /** An implementation for desktops without notifications. It always runs the caller's fallback action instead. */
    DesktopNotifier NONE = (_, _, otherwise) -> otherwise.run();

    /**
     * Shows a notification and returns at once.
     *
     * @param otherwise the fallback, which is run on the JavaFX thread if the desktop cannot show the notification
     */
    void show(String title, String text, Runnable otherwise);
}
