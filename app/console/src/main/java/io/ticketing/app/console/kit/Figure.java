package io.ticketing.app.console.kit;

/**
 * A labelled figure, formatted for the screen.
 *
 * @param note what to compare it with, such as "usual 50 ms"; empty unless it differs from that
 */
public record Figure(String label, String value, String note) {
    public Figure(String label, String value) {
        this(label, value, "");
    }
}
