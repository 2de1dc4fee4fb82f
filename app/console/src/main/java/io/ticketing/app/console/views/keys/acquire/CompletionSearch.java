package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.views.keys.KeySearch;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the patterns and keys that complete a text. It reads all keys, so never search on the JavaFX thread. */
final class CompletionSearch {
    private static final int MAX_SUGGESTIONS = 8;
    private static final int MAX_PATTERNS = 3;

    private final Supplier<Stream<Key>> keys;
    private final Supplier<Stream<KeyPattern>> patterns;
    private volatile String wanted = "";

    CompletionSearch(Supplier<Stream<Key>> keys, Supplier<Stream<KeyPattern>> patterns) {
        this.keys = keys;
        this.patterns = patterns;
    }

    /** Sets the text to complete, and thereby stops the searches for any other. */
    void want(String typed) {
        wanted = typed;
    }

    boolean isWanted(String typed) {
        return !typed.isBlank() && typed.equals(wanted);
    }

    /**
     * Returns the best matches other than the text itself. Patterns come first, as keys with stars in their names.
     *
     * @throws CancellationException if another text is wanted by now. ControlsFX applies results in the order in which they
     *     arrive, so even an empty one would replace the suggestions for that text.
     */
    List<Key> find(String typed) {
        Stream<Key> patternsAsKeys = patterns.get()
                .map(KeyPattern::text)
                .filter(text -> Key.problemOf(text).isEmpty())
                .map(Key::of);
        List<Key> found = new ArrayList<>(
                KeySearch.among(patternsAsKeys, typed, MAX_PATTERNS).best());
        found.addAll(KeySearch.among(keys.get().takeWhile(_ -> isWanted(typed)), typed, MAX_SUGGESTIONS)
                .best());
        found.removeIf(key -> key.text().equals(KeyText.ofField(typed)));
        if (!typed.equals(wanted)) {
            throw new CancellationException();
        }
        return typed.isBlank()
                ? List.of()
                : found.stream().distinct().limit(MAX_SUGGESTIONS).toList();
    }
}
