package io.ticketing.app.ui.connect;

import io.ticketing.app.state.Tokens;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/** The tokens in the form's fields, meant for the server that the form shows and for no other. On the JavaFX thread. */
final class TypedTokens {
    private final StringProperty client = new SimpleStringProperty("");
    private final StringProperty observer = new SimpleStringProperty("");

    StringProperty clientProperty() {
        return client;
    }

    StringProperty observerProperty() {
        return observer;
    }

    /** Takes them out of the fields: none stays on the screen longer than it is needed. */
    Tokens take() {
        Tokens typed = Tokens.of(client.get(), observer.get());
        clear();
        return typed;
    }

    void clear() {
        client.set("");
        observer.set("");
    }
}
