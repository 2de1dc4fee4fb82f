package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.util.Optional;

/** A place that keeps secrets. Calls may block for as long as somebody thinks about a password. */
public interface KeyRing {
    /** Looks for a secret. */
    Reading read(Entry entry);

    /** Keeps a secret in place of any before it; empty, or why it is not kept. */
    Optional<Trouble> write(Entry entry, SecretText secret);

    /** Forgets a secret, if there is one; empty, or why it may still be there. */
    Optional<Trouble> remove(Entry entry);
}
