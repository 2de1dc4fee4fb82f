package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.connection.Tokens;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/**
 * The access tokens typed into the form. They apply only to the server that the form shows. Use this class only on the
 * JavaFX thread.
 */
final class TypedTokens {
    private final StringProperty client = new SimpleStringProperty("");
    private final StringProperty observer = new SimpleStringProperty("");

    StringProperty clientProperty() {
        return client;
    }

    StringProperty observerProperty() {
        return observer;
    }

    /** Returns the tokens and leaves them in the fields. */
    Tokens peek() {
        return Tokens.of(client.get(), observer.get());
    }

    /** Returns the tokens and clears the fields, so that no token stays on the screen longer than necessary. */
    Tokens take() {
        Tokens typed = peek();
        clear();
        return typed;
    }

    void clear() {
        client.set("");
        observer.set("");
    }
}
