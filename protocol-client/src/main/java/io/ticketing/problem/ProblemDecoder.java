package io.ticketing.problem;

import java.util.List;

/**
 * Restores a {@link Problem} (an error code with message arguments) from the form in which a file stores it.
 * Implementations are thread-safe and never throw.
 */
public interface ProblemDecoder {
    /**
     * How deeply a reader follows errors that are arguments of other errors, before it uses their stored English text.
     * Real errors nest three deep. A message can use an argument twice, so unlimited nesting could make the text grow
     * exponentially.
     */
    int MAX_DEPTH = 6;

    /**
     * A decoder that ignores the error codes and keeps the English text. It is meant for programs that only pass stored
     * errors on.
     */
    ProblemDecoder VERBATIM = new ProblemDecoder() {
        @Override
        public Problem fromCode(String code, List<Object> parts, String english) {
            return Problem.verbatim(english);
        }

        @Override
        public Problem fromSentence(String sentence) {
            return Problem.verbatim(sentence);
        }
    };

    /**
     * Restores an error that was stored with its code.
     *
     * @param parts the message arguments, which are strings and nested errors
     * @param english the message as it was worded when it was stored, which is used if this version does not know the
     *     code
     */
    Problem fromCode(String code, List<Object> parts, String english);

    /** Restores an error that version 0.1.0 stored only as this English message. */
    Problem fromSentence(String sentence);
}
