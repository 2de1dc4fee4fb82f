package io.ticketing.app.operations.settings.keyring;

import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.util.Optional;

/** A store for secrets. Calls may block for as long as the user takes to enter a password. */
public interface Keyring {
    /** Returns the secret, or empty if none is stored. */
    Optional<SecretText> read(SecretId entry) throws IOException;

    /** Returns whether {@link #read} is known to return without showing a prompt to the user. */
    default boolean readsWithoutPrompt(SecretId entry) throws IOException {
        return false;
    }

    /** Stores a secret, replacing any previous one. */
    void write(SecretId entry, SecretText secret) throws IOException;

    /** Removes the secret if one is stored. */
    void remove(SecretId entry) throws IOException;
}
