package io.ticketing.app.operations.connection;

/**
 * The restrictions that protect a server from mistakes.
 *
 * @param production whether this is a production server, for which a force release requires typing the key's name
 * @param readOnly whether the console must not send acquires and releases
 */
public record Safeguards(boolean production, boolean readOnly) {
    /** No restrictions. */
    public static final Safeguards NONE = new Safeguards(false, false);

    /** Returns the restrictions of both combined. */
    public Safeguards and(Safeguards other) {
        return new Safeguards(production || other.production, readOnly || other.readOnly);
    }
}
