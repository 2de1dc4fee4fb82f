package io.ticketing.app.words;

import io.ticketing.problem.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows a problem again by its English sentence, which is all that recordings and the audit file keep of it. Any thread. */
public final class StoredProblems {
    private static final int MAX_CHARACTERS = 1_000;
    private static final Pattern PLACE = Pattern.compile("\\{(\\d+)}");
    private static final Pattern PLURAL = Pattern.compile("\\{\\d+\\|([^|{}]*)\\|([^|{}]*)}");

    /** A template with fewer, such as "{0}: {1}", would fit anybody's text. */
    private static final Pattern TWO_WORDS = Pattern.compile("\\p{L} \\p{L}");

    /** The longest first, since one sentence may be the beginning of another. */
    private static final List<Wording> WORDINGS = Stream.of("io.ticketing.problem.problems", AppProblem.BUNDLE)
            .flatMap(StoredProblems::wordings)
            .sorted(Comparator.comparingInt((Wording wording) ->
                            -String.join("", wording.pieces()).length())
                    .thenComparing(Wording::code))
            .toList();

    private StoredProblems() {}

    /** Says exactly this in English; a sentence that this version does not have stays as it is in every language. */
    public static Problem read(String sentence) {
        return sentence.length() > MAX_CHARACTERS
                ? Problem.verbatim(sentence)
                : WORDINGS.stream()
                        .flatMap(wording -> wording.read(sentence).stream())
                        .findFirst()
                        .orElseGet(() -> Problem.verbatim(sentence));
    }

    private static Stream<Wording> wordings(String bundle) {
        ResourceBundle english = ResourceBundle.getBundle(bundle, Locale.ROOT);
        return english.keySet().stream().flatMap(code -> Stream.of("$1", "$2")
                .map(form -> PLURAL.matcher(english.getString(code)).replaceAll(form))
                .distinct()
                .filter(TWO_WORDS.asPredicate())
                .map(template -> Wording.of(bundle, code, template)));
    }

    /** A template taken apart: between each two pieces stands the part with that index. */
    private record Wording(String bundle, String code, List<String> pieces, List<Integer> indexes) {
        static Wording of(String bundle, String code, String template) {
            List<Integer> indexes = PLACE.matcher(template)
                    .results()
                    .map(place -> Integer.valueOf(place.group(1)))
                    .toList();
            return new Wording(bundle, code, List.of(PLACE.split(template, -1)), indexes);
        }

        Optional<Problem> read(String sentence) {
            if (!sentence.startsWith(pieces.getFirst()) || !sentence.endsWith(pieces.getLast())) {
                return Optional.empty();
            }
            SortedMap<Integer, String> parts = new TreeMap<>();
            int from = pieces.getFirst().length();
            for (int i = 0; i < indexes.size(); i++) {
                String next = pieces.get(i + 1);
                int until = i == indexes.size() - 1 ? sentence.length() - next.length() : sentence.indexOf(next, from);
                if (until < from) {
                    return Optional.empty();
                }
                parts.put(indexes.get(i), sentence.substring(from, until));
                from = until + next.length();
            }
            return new Problem(bundle, code, parts.values().toArray())
                            .toString()
                            .equals(sentence)
                    ? Optional.of(new Problem(
                            bundle,
                            code,
                            parts.values().stream().map(StoredProblems::read).toArray()))
                    : Optional.empty();
        }
    }
}
