package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;

/** What became of looking for a secret. */
public sealed interface Reading {
    /** It was there. */
    record Found(SecretText secret) implements Reading {}

    /** Nothing is kept. */
    record Nothing() implements Reading {}

    /** Whether something is kept is not known. */
    record Failed(Trouble trouble) implements Reading {}
}
