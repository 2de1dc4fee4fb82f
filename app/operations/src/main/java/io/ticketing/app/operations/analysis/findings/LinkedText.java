package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A text in which keys, patterns and clients are known as such, so that a view can link them. It is immutable. */
public record LinkedText(List<Part> parts) {
    /** The text without any parts. */
    public static final LinkedText EMPTY = new LinkedText(List.of());

    /** A run of text, with the subject that it names if there is one. */
    public record Part(String text, Optional<Subject> subject) {}

    /** Returns the whole text without its links. */
    public String plain() {
        return parts.stream().map(Part::text).collect(Collectors.joining());
    }

    /**
     * Finds names again after they were filled into a translated string, whose order of words is unknown. It is not
     * thread-safe.
     */
    public static final class Builder {
        /** User text is escaped, so it never contains this control character. */
        private static final String EDGE = "\u0001";

        private static final Pattern STAND_IN = Pattern.compile(EDGE + "\\d{1,6}" + EDGE);

        private final Map<String, Part> byStandIn = new HashMap<>();

        /** Returns what to fill into a string in place of the name of a subject. */
        public String link(Subject subject, String name) {
            String standIn = EDGE + byStandIn.size() + EDGE;
            byStandIn.put(standIn, new Part(name, Optional.of(subject)));
            return standIn;
        }

        /** Turns a text that contains results of {@link #link} into its parts. */
        public LinkedText build(String text) {
            return new LinkedText(Stream.of(STAND_IN.splitWithDelimiters(text, 0))
                    .map(run -> byStandIn.getOrDefault(run, new Part(run, Optional.empty())))
                    .filter(part -> !part.text().isEmpty())
                    .toList());
        }
    }
}
