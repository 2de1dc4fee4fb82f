package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;

/** What became of looking for a secret. */
public sealed interface KeyRingLookup {
    /** It was there. */
    record Found(SecretText secret) implements KeyRingLookup {}

    /** Nothing is kept. */
    record Nothing() implements KeyRingLookup {}

    /** Whether something is kept is not known. */
    record Failed(KeyRingFailure trouble) implements KeyRingLookup {}
}
