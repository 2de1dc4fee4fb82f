package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects the pattern of a key without configuration, by replacing the ids in the key with stars. A word is an id if it
 * looks like one (see {@link IdSyntax}), or once more than {@value #MAX_NAMES} different words have been seen at its
 * position, as in {@code user:alice:profile}. Such a discovery merges patterns and increments the {@link #version}. The
 * patterns are stored in a tree of at most {@value #MAX_NODES} words. This class is not thread-safe.
 */
final class PatternDetector {
    private static final int MAX_NAMES = 24;

    /**
     * How many different words must be seen at one position before they count as ids, if the position is the start of
     * the key or is followed by ids. The limit is higher there because such words are more likely to name subsystems.
     */
    private static final int MAX_SUBSYSTEMS = 200;

    private static final int MAX_NODES = 20_000;

    private final Node root = new Node("");
    private List<String> prefixes = List.of();
    private int nodes;
    private int version;
    private @Nullable Key lastKey;
    private KeyPattern lastPattern = root.pattern;

    private static final class Node {
        final KeyPattern pattern;
        final Map<String, Node> children = new HashMap<>(2);
        boolean takesIds;
        boolean hasIdBelow;

        Node(String text) {
            pattern = new KeyPattern(text);
        }
    }

    /** Returns a number that changes whenever the pattern of a previously seen key may have changed. */
    int version() {
        return version;
    }

    /**
     * Sets the key prefixes that the user has given service names. In a key without any other id, the word after such a
     * prefix is treated as an id and becomes a star in the pattern.
     */
    void usePrefixes(List<String> named) {
        List<String> longestFirst = named.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        if (!longestFirst.equals(prefixes)) {
            prefixes = longestFirst;
            lastKey = null;
            version++;
        }
    }

    /** Returns the key's pattern. The last result is kept, because several listeners ask about the key of one event. */
    KeyPattern of(Key key) {
        if (!key.equals(lastKey)) {
            lastPattern = detect(key.text());
            lastKey = key;
        }
        return lastPattern;
    }

    private KeyPattern detect(String text) {
        KeyPattern pattern = walk(root, text, 0);
        if (!pattern.hasId()) {
            for (String prefix : prefixes) {
                if (text.length() > prefix.length() && text.startsWith(prefix)) {
                    return withIdAfter(prefix, text);
                }
            }
        }
        return pattern;
    }

    private static KeyPattern withIdAfter(String prefix, String text) {
        int start = prefix.length();
        if (IdSyntax.wordEnd(text, start) == start && start + 1 < text.length()) {
            start++;
        }
        int end = start;
        while (end < text.length() && !IdSyntax.isSeparator(text.charAt(end))) {
            end++;
        }
        return new KeyPattern(text.substring(0, start) + "*" + text.substring(end));
    }

    private KeyPattern walk(Node node, String text, int from) {
        if (from >= text.length()) {
            return node.pattern;
        }
        int end = IdSyntax.idEnd(text, from);
        String word;
        if (end > from) {
            word = IdSyntax.stem(text, from) + "*";
        } else {
            end = IdSyntax.wordEnd(text, from);
            word = text.substring(from, end);
        }
        String step = withSeparator(word, text, end);
        if (!node.children.containsKey(step) && takesIds(node)) {
            end = learnedIdEnd(text, from);
            step = withSeparator("*", text, end);
        }
        Node child = node.children.get(step);
        if (child == null) {
            if (nodes >= MAX_NODES) {
                return new KeyPattern(node.pattern.text() + "*");
            }
            child = new Node(node.pattern.text() + step);
            node.children.put(step, child);
            nodes++;
        }
        KeyPattern pattern = walk(child, text, end + 1);
        child.hasIdBelow = child.hasIdBelow
                || pattern.text().indexOf('*', child.pattern.text().length()) >= 0;
        return pattern;
    }

    private static String withSeparator(String word, String text, int end) {
        return end < text.length() ? word + text.charAt(end) : word;
    }

    /**
     * Returns the end of an id that was detected by its position rather than its form. Such an id may contain
     * characters like "-" or ".", so it ends at a separator such as ":" or at the next occurrence of the character that
     * precedes it.
     */
    private static int learnedIdEnd(String text, int from) {
        int end = from;
        while (end < text.length()
                && !IdSyntax.isSeparator(text.charAt(end))
                && (from == 0 || text.charAt(end) != text.charAt(from - 1))) {
            end++;
        }
        return end;
    }

    /**
     * Decides whether a new word at this position is an id, and merges the existing words at the position if so. The
     * first words of keys are never merged retroactively.
     */
    private boolean takesIds(Node node) {
        if (node.takesIds || node.children.size() < MAX_NAMES) {
            return node.takesIds;
        }
        boolean isCrowded = node.children.size() >= MAX_SUBSYSTEMS;
        if (node.equals(root)) {
            node.takesIds = isCrowded;
        } else if (isCrowded
                || node.children.values().stream()
                                .filter(child -> !child.hasIdBelow)
                                .count()
                        >= MAX_NAMES) {
            node.takesIds = true;
            node.children
                    .entrySet()
                    .removeIf(child -> !child.getKey().startsWith("*") && (isCrowded || !child.getValue().hasIdBelow));
            nodes = size(root);
            version++;
        }
        return node.takesIds;
    }

    private static int size(Node node) {
        return 1
                + node.children.values().stream()
                        .mapToInt(PatternDetector::size)
                        .sum();
    }
}
