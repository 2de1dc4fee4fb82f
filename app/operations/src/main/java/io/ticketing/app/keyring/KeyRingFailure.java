package io.ticketing.app.keyring;

/**
 * Why a place for secrets did not do what it was asked.
 *
 * @param detail what the system says of it; empty when the kind says it all
 */
public record KeyRingFailure(Kind kind, String detail) {
    /** What went wrong. */
    public enum Kind {
        /** This system has no key ring, or none that runs. */
        MISSING("There is no key ring here."),
        /** It stayed locked. */
        LOCKED("The key ring is locked, and was not unlocked."),
        /** It did not answer in time. */
        SILENT("The key ring did not answer in time."),
        /** It answered with an error. */
        REFUSED("The key ring refused."),
        /** The file needs its passphrase first. */
        SEALED("The file of tokens needs its passphrase."),
        /** The passphrase does not open the file. */
        WRONG_PASSPHRASE("The passphrase does not open the file of tokens."),
        /** The file is not as it was written, or of a newer version. */
        DAMAGED("The file of tokens is damaged or from a newer version. It is left as it is."),
        /** The disk said no. */
        DISK("The file of tokens could not be read or written.");

        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }
    }

    KeyRingFailure(Kind kind) {
        this(kind, "");
    }

    /** What happened, for a terminal. */
    public String sentence() {
        return detail.isEmpty() ? kind.sentence : kind.sentence + " (" + detail + ")";
    }
}
