package io.ticketing.app.operations.settings.names;

import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * What the table of names tells the analysis about keys. Instances are immutable.
 *
 * @param prefixes the key prefixes that belong to a service, which help to group keys into patterns
 */
public record DeclaredKeys(List<String> prefixes, Map<String, Expectation> byPrefix) {
    /** Nothing is declared. */
    public static final DeclaredKeys NONE = new DeclaredKeys(List.of(), Map.of());

    /** Returns what is declared for a key. */
    public Expectation of(Key key) {
        return byPrefix.entrySet().stream()
                .filter(entry -> key.text().startsWith(entry.getKey()))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(Expectation.NONE);
    }
}
