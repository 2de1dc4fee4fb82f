package io.ticketing.problem;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Lets a record whose component is an English sentence give the {@link Problem} that it was made from. Programs match such
 * records by their components, so these stay strings, and a record has no room for anything else. A problem is remembered for as
 * long as somebody holds its sentence. For the library's own records; safe for any thread.
 */
public final class ProblemSentences {
    private static final Map<String, Origin> ORIGINS = new WeakHashMap<>();

    private ProblemSentences() {}

    /** The problem in English. Equal sentences are one string, so that each who holds it keeps the entry alive. */
    public static String sentenceOf(Problem problem) {
        String sentence = problem.toString();
        if (problem.code().equals("verbatim")) {
            return sentence;
        }
        synchronized (ORIGINS) {
            Origin known = ORIGINS.get(sentence);
            String held = known == null ? null : known.sentence().get();
            if (held != null) {
                return held;
            }
            ORIGINS.put(sentence, new Origin(new WeakReference<>(sentence), problem));
            return sentence;
        }
    }

    /**
     * The problem that {@link #sentenceOf} made this very string of; any other verbatim, even an equal one, since what a stored
     * sentence shows must not depend on what else has gone wrong lately.
     */
    @SuppressWarnings("ReferenceEquality")
    public static Problem problemOf(String sentence) {
        synchronized (ORIGINS) {
            Origin known = ORIGINS.get(sentence);
            return known != null && known.sentence().get() == sentence ? known.problem() : Problem.verbatim(sentence);
        }
    }

    private record Origin(WeakReference<String> sentence, Problem problem) {}
}
