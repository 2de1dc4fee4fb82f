package io.ticketing.app.console.status;

import io.ticketing.app.operations.analysis.findings.Severity;

/** Tells the user something in the status bar. Call it on the JavaFX thread. */
@FunctionalInterface
public interface Notifier {
    void show(Severity severity, String text);

    /** Tells of something that needs no action. */
    default void inform(String text) {
        show(Severity.NOTICE, text);
    }

    /** Tells of something that has failed. */
    default void warn(String text) {
        show(Severity.WARNING, text);
    }
}
