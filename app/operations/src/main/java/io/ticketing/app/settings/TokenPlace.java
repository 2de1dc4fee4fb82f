package io.ticketing.app.settings;

/** Where the tokens of a saved server are when nobody has typed them. */
public enum TokenPlace {
    /** It asks for none, or the environment has them. */
    NONE,
    /** In the head of whoever connects: asked for each time. */
    ASKED,
    /** In the system's key ring. */
    KEY_RING,
    /** In the console's own file, under a passphrase. */
    FILE;

    /** Whether this program can look them up there. */
    public boolean isKept() {
        return this == KEY_RING || this == FILE;
    }
}
