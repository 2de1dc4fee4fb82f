package io.ticketing.app.operations.platform.words;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Keeps long texts apart when they are cut to fit, such as the keys in one column. A text whose cut could also stand for
 * one of its neighbors is cut again, so that the part in which they differ stays visible.
 */
public final class DistinctCuts {
    private static final String ELLIPSIS = "…";

    /** This many letters on each side of a difference are kept first, as far as they belong to the same word. */
    private static final int WORD_REACH = 8;

    private final ToIntFunction<String> width;

    private DistinctCuts(ToIntFunction<String> width) {
        this.width = width;
    }

    /**
     * Returns a different cut for each text. No cut has more letters than before, unless there is no room for even a number.
     *
     * @param cuts the whole texts, each with what is shown of it after a plain cut with one ellipsis
     */
    public static Map<String, String> of(Map<String, String> cuts) {
        return of(cuts, text -> text.codePointCount(0, text.length()));
    }

    /** Like {@link #of(Map)}, but for letters of unequal width. No cut becomes wider. */
    public static Map<String, String> of(Map<String, String> cuts, ToIntFunction<String> width) {
        return new DistinctCuts(width).distinguish(cuts);
    }

    private Map<String, String> distinguish(Map<String, String> cuts) {
        Map<String, String> distinct = new HashMap<>();
        Set<String> taken = new HashSet<>();
        new TreeMap<>(cuts).forEach((text, cut) -> {
            List<String> rivals = cuts.keySet().stream()
                    .filter(other -> !other.equals(text) && mayStandFor(cut, other))
                    .toList();
            int room = width.applyAsInt(cut);
            String shown = rivals.isEmpty() ? cut : cutAround(text, rivals, room);
            // No cut tells texts apart that differ only in how often a letter is repeated.
            for (int number = 2; !taken.add(shown); number++) {
                String suffix = " (" + number + ")";
                shown = cutAround(text, rivals, room - suffix.length()) + suffix;
            }
            distinct.put(text, shown);
        });
        return distinct;
    }

    private static boolean mayStandFor(String cut, String text) {
        int first = cut.indexOf(ELLIPSIS);
        int tail = cut.length() - cut.lastIndexOf(ELLIPSIS) - 1;
        return first >= 0
                && text.regionMatches(0, cut, 0, first)
                && text.regionMatches(text.length() - tail, cut, cut.length() - tail, tail);
    }

    private String cutAround(String text, List<String> rivals, int room) {
        int[] letters = text.codePoints().toArray();
        int[] differences = rivals.stream()
                .mapToInt(rival -> Math.min(
                        letters.length - 1,
                        Arrays.mismatch(letters, rival.codePoints().toArray())))
                .distinct()
                .sorted()
                .toArray();
        BitSet kept = new BitSet();
        for (int position : byImportance(letters, differences, room)) {
            kept.set(position);
            kept.set(position, width.applyAsInt(join(letters, kept)) <= room);
        }
        return join(letters, kept);
    }

    /** Returns the positions of the differences, then of the words around them, and then of the two ends. */
    private static Set<Integer> byImportance(int[] letters, int[] differences, int room) {
        Set<Integer> positions = new LinkedHashSet<>();
        for (int reach = 0; reach <= WORD_REACH; reach++) {
            for (int difference : differences) {
                IntStream.of(difference + reach, difference - reach)
                        .filter(position -> position == difference
                                || isOneWord(letters, Math.min(position, difference), Math.max(position, difference)))
                        .forEach(positions::add);
            }
        }
        for (int depth = 0; depth < Math.min(room, letters.length); depth++) {
            positions.add(depth);
            positions.add(letters.length - 1 - depth);
        }
        return positions;
    }

    private static boolean isOneWord(int[] letters, int first, int last) {
        return first >= 0
                && last < letters.length
                && Arrays.stream(letters, first, last + 1).allMatch(Character::isLetterOrDigit);
    }

    private static String join(int[] letters, BitSet kept) {
        StringBuilder shown = new StringBuilder();
        int next = 0;
        for (int position = kept.nextSetBit(0); position >= 0; position = kept.nextSetBit(next)) {
            shown.append(position > next ? ELLIPSIS : "").appendCodePoint(letters[position]);
            next = position + 1;
        }
        return shown.append(next < letters.length ? ELLIPSIS : "").toString();
    }
}
