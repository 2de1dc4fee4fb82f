package io.ticketing.app.ui.overview;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.Consumer;

/**
 * Something that the overview has to say, as a sentence that can be read aloud.
 *
 * @param keys that it is about, the most important first; maybe none
 * @param holderAddress of the client that is to blame, or empty
 * @param follow goes where there is more of it
 */
public record Finding(
        Severity severity, String sentence, List<Key> keys, String holderAddress, Consumer<Destinations> follow) {
    /** How it is shown. */
    public enum Severity {
        CALM,
        /** The console cannot tell how things stand. */
        UNKNOWN,
        WRONG
    }

    /** About no key. */
    Finding(Severity severity, String sentence, Consumer<Destinations> follow) {
        this(severity, sentence, List.of(), "", follow);
    }
}
