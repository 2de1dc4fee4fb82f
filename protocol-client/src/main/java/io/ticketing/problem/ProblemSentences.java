package io.ticketing.problem;

import java.util.Locale;
import java.util.ResourceBundle;

/**
 * Converts between the library's errors ({@link Problem}, a code with arguments) and their English messages. Records
 * such as {@code Refusal} were released with the message as a component, and programs use them in record patterns, so
 * the component cannot become a {@link Problem}. These records use this class to offer {@code problem()} nevertheless.
 * This class is thread-safe and keeps no state between calls.
 *
 * <p>Only the messages of this version are recognised. To store an error, store its code and its arguments.
 */
public final class ProblemSentences {
    private ProblemSentences() {}

    /** Returns the error's English message. */
    public static String sentenceOf(Problem problem) {
        return problem.toString();
    }

    /**
     * Returns the library's error that has this English message. If there is none, the result wraps the text as it is.
     */
    public static Problem problemOf(String sentence) {
        return Lazy.PARSER.parse(sentence);
    }

    /** Delays building the parser, which most programs never need. */
    private static final class Lazy {
        static final SentenceParser PARSER =
                new SentenceParser(ResourceBundle.getBundle(Problem.BUNDLE, Locale.ROOT), Problem::of);
    }
}
