package io.ticketing.secret;

/**
 * A warning or an error about a secret. It never contains the secret.
 *
 * @param source where the secret was configured: a variable, an option, or a position in a file
 * @param sentence what is wrong, and what to do about it
 */
public record SecretNote(String source, String sentence) {
    /** Returns one line for the user: where the secret was configured, a colon, and the message. */
    @Override
    public String toString() {
        return source + ": " + sentence;
    }
}
