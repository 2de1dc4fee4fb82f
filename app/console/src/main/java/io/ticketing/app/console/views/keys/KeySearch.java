package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Finds the keys whose names match a typed text best, in one pass and with memory only for the results. */
public final class KeySearch {
    private static final int NO_MATCH = -1;
    private static final Comparator<Hit> BEST_FIRST = Comparator.comparingInt(Hit::rank)
            .thenComparingInt(hit -> hit.key().length())
            .thenComparing(Hit::key);

    private final String typed;
    private final String resolved;
    private final List<String> words;
    /** The words with their escapes resolved, because a letter that no font has is displayed as an escape. */
    private final List<String> resolvedWords;

    private final int max;
    private final PriorityQueue<Hit> worstFirst = new PriorityQueue<>(BEST_FIRST.reversed());
    private long matches;

    /**
     * The result of a search.
     *
     * @param best the best matches: the exact name, then names that start with the text, then shorter names first
     * @param omitted how many further keys match
     */
    public record Result(List<Key> best, long omitted) {}

    private record Hit(Key key, int rank) {}

    private KeySearch(String typed, int max) {
        this.typed = typed.strip();
        this.resolved = KeyText.ofField(this.typed);
        this.words = List.of(folded(this.typed).split("\\s+"));
        this.resolvedWords =
                words.stream().map(word -> folded(KeyText.ofField(word))).toList();
        this.max = max;
    }

    /**
     * Returns at most {@code max} of the keys that contain every typed word, in upper or lower case. A character that is
     * displayed as an escape is found both by itself and by its escape.
     */
    public static Result among(Stream<Key> keys, String typed, int max) {
        KeySearch search = new KeySearch(typed, max);
        keys.forEach(search::offer);
        List<Key> best =
                search.worstFirst.stream().sorted(BEST_FIRST).map(Hit::key).toList();
        return new Result(best, search.matches - best.size());
    }

    private void offer(Key key) {
        String name = key.text();
        int rank = rankOf(name, words, typed);
        if (rank == NO_MATCH && typed.indexOf('\\') >= 0) {
            rank = rankOf(KeyText.escaped(name), words, typed);
            if (rank == NO_MATCH) {
                rank = rankOf(name, resolvedWords, resolved);
            }
        }
        if (rank == NO_MATCH) {
            return;
        }
        matches++;
        Hit hit = new Hit(key, rank);
        if (worstFirst.size() < max) {
            worstFirst.add(hit);
        } else if (BEST_FIRST.compare(hit, worstFirst.element()) < 0) {
            worstFirst.remove();
            worstFirst.add(hit);
        }
    }

    /** Returns 0 for the exact name, 1 for a name that starts with the first word, and 2 for any other match. */
    private static int rankOf(String name, List<String> words, String exact) {
        String text = folded(name);
        for (String word : words) {
            if (!KeyPattern.finds(word, text)) {
                return NO_MATCH;
            }
        }
        if (name.equals(exact)) {
            return 0;
        }
        return text.startsWith(words.getFirst()) ? 1 : 2;
    }

    private static String folded(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
