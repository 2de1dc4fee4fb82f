package io.ticketing.secret;

/**
 * Holds a secret so that it is not printed by accident: {@link #toString} never reveals it. This class is immutable.
 */
public final class SecretText {
    /** The value that means that no secret is configured. */
    public static final SecretText NONE = new SecretText("");

    private final String text;

    private SecretText(String text) {
        this.text = text;
    }

    /** Wraps the text. An empty text gives {@link #NONE}. */
    public static SecretText of(String text) {
        return text.isEmpty() ? NONE : new SecretText(text);
    }

    /** Returns the secret itself, or an empty string if there is none. */
    public String reveal() {
        return text;
    }

    @Override
    public String toString() {
        return text.isEmpty() ? "no secret" : "a secret";
    }
}
