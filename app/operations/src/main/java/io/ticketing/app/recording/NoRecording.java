package io.ticketing.app.recording;

import java.io.IOException;
import java.nio.file.Path;

/** A file that is there and cannot be read as a recording; its message is a sentence for people. */
public final class NoRecording extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Why why;

    NoRecording(Path path, Why why) {
        super(sentence(path, why));
        this.why = why;
    }

    /** What it is instead. */
    public sealed interface Why {
        /** Too short to be one. */
        record Short() implements Why {}

        /** Something else. */
        record OtherFile() implements Why {}

        /** Written by another version of the program. */
        record OtherVersion(int version) implements Why {}

        /** A recording whose beginning is damaged. */
        record DamagedBeginning() implements Why {}
    }

    /** What it is instead. */
    public Why why() {
        return why;
    }

    private static String sentence(Path path, Why why) {
        return path
                + switch (why) {
                    case Why.Short _ -> " is no recording: it is too short to be one. Name a file of ticketing record.";
                    case Why.OtherFile _ -> " is no recording. Name a file that ticketing record wrote.";
                    case Why.OtherVersion other ->
                        " is a recording of version " + other.version + ", and this program reads version "
                                + RecordingHeader.VERSION + ". Use the ticketing that wrote it, or a newer one.";
                    case Why.DamagedBeginning _ ->
                        " is a recording with a damaged beginning. Take a copy that is whole.";
                };
    }
}
