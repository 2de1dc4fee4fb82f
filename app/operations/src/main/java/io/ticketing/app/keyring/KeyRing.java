package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.util.Optional;

/** A place that keeps secrets. Calls may block for as long as somebody thinks about a password. */
public interface KeyRing {
    /** The secret; empty if none is kept. */
    Optional<SecretText> read(SecretId entry) throws IOException;

    /** Keeps a secret in place of any before it. */
    void write(SecretId entry, SecretText secret) throws IOException;

    /** Forgets a secret, if there is one. */
    void remove(SecretId entry) throws IOException;
}
