package io.ticketing.app.operations.platform.words;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.problem.SentenceParser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * Restores the translatable error messages of the library and the app from recordings, audit files and the results of
 * failure drills. Files store a message's code and arguments. Version 0.1.0 stored only the English sentence, which is
 * looked up in a frozen table of that version's wording, so that today's wording has no effect on how a file is read.
 */
public final class StoredProblems implements ProblemDecoder {
    public static final ProblemDecoder DECODER = new StoredProblems();

    static final String FROZEN_SENTENCES = "io.ticketing.app.operations.platform.words.sentences-of-format-1";

    private StoredProblems() {}

    @Override
    public Problem fromCode(String code, List<Object> parts, String english) {
        return find(code, parts.toArray()).orElseGet(() -> Problem.verbatim(english));
    }

    @Override
    public Problem fromSentence(String sentence) {
        return Lazy.PARSER.parse(sentence);
    }

    private static Optional<Problem> find(String code, Object[] parts) {
        return Stream.of(AppProblem.BUNDLE, Problem.BUNDLE)
                .filter(bundle -> ResourceBundle.getBundle(bundle, Locale.ROOT).containsKey(code))
                .findFirst()
                .map(bundle -> new Problem(bundle, code, parts));
    }

    /**
     * Delays building the parser for the English messages that version 0.1.0 stored until such a file is read. A test
     * ensures that every message code in that version's table still exists.
     */
    private static final class Lazy {
        static final SentenceParser PARSER = new SentenceParser(
                ResourceBundle.getBundle(FROZEN_SENTENCES, Locale.ROOT),
                (code, parts) -> find(code, parts).orElseThrow());
    }
}
