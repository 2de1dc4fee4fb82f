package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.util.Optional;

/** A place that keeps secrets. Calls may block for as long as somebody thinks about a password. */
public interface KeyRing {
    /** Looks for a secret. */
    KeyRingLookup read(SecretId entry);

    /** Keeps a secret in place of any before it; empty, or why it is not kept. */
    Optional<KeyRingFailure> write(SecretId entry, SecretText secret);

    /** Forgets a secret, if there is one; empty, or why it may still be there. */
    Optional<KeyRingFailure> remove(SecretId entry);
}
