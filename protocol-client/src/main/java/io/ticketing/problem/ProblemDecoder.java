package io.ticketing.problem;

import java.util.List;

/** Turns what a file stores of a problem back into a {@link Problem}. Implementations are thread-safe and never throw. */
public interface ProblemDecoder {
    /**
     * How deeply a reader follows nested problems before it uses their English text. Real problems nest three deep. A message can use
     * a part twice, so unlimited nesting could make the text grow exponentially.
     */
    int MAX_DEPTH = 6;

    /** Ignores codes and keeps the English text. It is meant for programs that only pass stored problems on. */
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
     * Returns the problem that was stored with its code.
     *
     * @param parts strings and nested problems
     * @param english the message as it was worded then, which is used if this version does not know the code
     */
    Problem fromCode(String code, List<Object> parts, String english);

    /** Returns the problem that version 0.1.0 stored as this English sentence. */
    Problem fromSentence(String sentence);
}
