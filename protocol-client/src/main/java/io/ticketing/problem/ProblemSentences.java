package io.ticketing.problem;

import java.util.Locale;
import java.util.ResourceBundle;

/**
 * Converts between the library's problems and their English sentences. Records such as {@code Refusal} were released with a
 * sentence as their component, and programs match them by their components, so they cannot hold a {@link Problem}. They use
 * this class to offer {@code problem()} nevertheless. This class is thread-safe and keeps no state between calls.
 *
 * <p>Only sentences of this version are recognised. To store a problem, store its code and its parts.
 */
public final class ProblemSentences {
    private ProblemSentences() {}

    /** Returns the problem's English sentence. */
    public static String sentenceOf(Problem problem) {
        return problem.toString();
    }

    /** Returns the library's problem that has this English sentence, or a verbatim problem if there is none. */
    public static Problem problemOf(String sentence) {
        return Lazy.PARSER.parse(sentence);
    }

    /** Delays building the parser, which most programs never need. */
    private static final class Lazy {
        static final SentenceParser PARSER =
                new SentenceParser(ResourceBundle.getBundle(Problem.BUNDLE, Locale.ROOT), Problem::of);
    }
}
