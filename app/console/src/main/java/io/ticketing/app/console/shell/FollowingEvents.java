package io.ticketing.app.console.shell;

import javafx.beans.property.StringProperty;

/**
 * Makes the events below the key table follow the table's filter. All lists of events share one filter, so the Events
 * view gets its own text back afterwards. Use this class only on the JavaFX thread.
 */
final class FollowingEvents {
    private final StringProperty filter;
    private String ownText = "";
    private String followed = "";

    FollowingEvents(StringProperty filter) {
        this.filter = filter;
    }

    /** Searches for a text, or stops doing so if it is empty. A text that the operator has typed meanwhile is not lost. */
    void follow(String search) {
        if (search.equals(followed)) {
            return;
        }
        if (followed.isEmpty() || !filter.get().equals(followed)) {
            ownText = filter.get();
        }
        followed = search;
        filter.set(search.isEmpty() ? ownText : search);
    }
}
