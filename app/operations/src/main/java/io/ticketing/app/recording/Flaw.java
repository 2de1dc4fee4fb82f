package io.ticketing.app.recording;

/** What is wrong with a recording that can be read all the same. */
public sealed interface Flaw {
    /** It breaks off after so many seconds, in bytes that are no whole block. Nothing tells how long it was. */
    record Cut(long seconds, long bytes) implements Flaw {}

    /** These bytes in its middle are left out. */
    record Damaged(long fromByte, long bytes) implements Flaw {}

    /** The wall clock of the recorder was set; times go on as if it had not been. */
    record ClockSet(long seconds) implements Flaw {}

    /** In English, for the command line. */
    default String sentence() {
        return switch (this) {
            case Cut cut ->
                "It is cut after " + cut.seconds + " s: its last " + cut.bytes
                        + " bytes are left out, and how much came after them is not known. If it is a copy, copy it again.";
            case Damaged damaged ->
                "It is damaged: " + damaged.bytes + " bytes from byte " + damaged.fromByte
                        + " on are left out. There is a gap there.";
            case ClockSet set ->
                "The wall clock of the recorder was set by " + set.seconds
                        + " s during the recording. Times go on as if it had not been.";
        };
    }
}
