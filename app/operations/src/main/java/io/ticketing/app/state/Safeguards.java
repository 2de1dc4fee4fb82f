package io.ticketing.app.state;

/**
 * How careful one has to be with a server.
 *
 * @param production whether people depend on it: a force release then asks for the key's name
 * @param readOnly whether the console may only look: no acquire and no release is sent
 */
public record Safeguards(boolean production, boolean readOnly) {
    /** No more than usual. */
    public static final Safeguards USUAL = new Safeguards(false, false);

    /** As careful as both. */
    public Safeguards and(Safeguards other) {
        return new Safeguards(production || other.production, readOnly || other.readOnly);
    }
}
