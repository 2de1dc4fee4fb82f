package io.ticketing.app.operations.settings;

/** Where the tokens of a saved server come from. */
public enum TokenStorage {
    /** The server needs no tokens, or they are in the environment. */
    NONE,
    /** The user is asked for the tokens each time. */
    ASKED,
    /** The tokens are in the system's keyring. */
    KEY_RING,
    /** The tokens are in the console's own file, encrypted with a passphrase. */
    FILE;

    /** Returns whether the tokens are stored where this program can look them up. */
    public boolean isStored() {
        return this == KEY_RING || this == FILE;
    }
}
