package io.ticketing.protocol;

/** The two versions of the protocol between clients and servers. See {@code docs/wire.md}. */
public enum WireVersion {
    V0_3("0.3"),
    V0_4("0.4");

    private final String label;

    WireVersion(String label) {
        this.label = label;
    }

    /** Returns the version as text: "0.3" or "0.4". */
    public String label() {
        return label;
    }
}
