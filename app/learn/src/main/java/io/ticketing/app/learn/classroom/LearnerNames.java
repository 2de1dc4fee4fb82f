package io.ticketing.app.learn.classroom;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives each learner a name that no other learner has. This class is not thread-safe. */
final class LearnerNames {
    static final int MAX_LEARNERS = 250;
    static final int MAX_LETTERS = 20;

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{C}");
    private static final Pattern LETTER_OR_DIGIT = Pattern.compile("[\\p{L}\\p{N}]");

    private final Map<String, String> byLowerCase = new LinkedHashMap<>();

    /**
     * Removes invisible characters and extra spaces, with which two names could look the same. Returns empty if the
     * rest is too long or has no letter or digit.
     */
    static Optional<String> parse(String typed) {
        String visible = INVISIBLE.matcher(typed).replaceAll("");
        String name =
                Normalizer.normalize(SPACES.matcher(visible).replaceAll(" ").strip(), Normalizer.Form.NFC);
        boolean isValid = LETTER_OR_DIGIT.matcher(name).find() && name.codePointCount(0, name.length()) <= MAX_LETTERS;
        return isValid ? Optional.of(name) : Optional.empty();
    }

    /** Returns the name, with a number as in "Ada (2)" if it is taken. Returns empty if the class is full. */
    Optional<String> add(String wanted) {
        if (byLowerCase.size() >= MAX_LEARNERS) {
            return Optional.empty();
        }
        String name = wanted;
        for (int number = 2; byLowerCase.containsKey(name.toLowerCase(Locale.ROOT)); number++) {
            name = wanted + " (" + number + ")";
        }
        byLowerCase.put(name.toLowerCase(Locale.ROOT), name);
        return Optional.of(name);
    }

    Stream<String> stream() {
        return byLowerCase.values().stream();
    }
}
