package io.ticketing.app.desktop;

/** Notices of the desktop, which are seen whatever window is in front. */
@FunctionalInterface
public interface DesktopNotices {
    /** A desktop without any. */
    DesktopNotices NONE = (_, _, otherwise) -> otherwise.run();

    /**
     * Shows a notice; returns at once.
     *
     * @param otherwise run on the JavaFX thread if the desktop cannot show it
     */
    void offer(String title, String text, Runnable otherwise);
}
