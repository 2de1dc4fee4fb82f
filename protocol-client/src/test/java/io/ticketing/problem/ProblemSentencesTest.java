package io.ticketing.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireOutcome;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProblemSentencesTest {
    /** The excluded codes are parts of other messages, and never the sentence of a record. */
    static Stream<String> codes() {
        return ResourceBundle.getBundle(Problem.BUNDLE, Locale.ROOT).keySet().stream()
                .filter(code -> !code.matches("verbatim|operation\\..*|check\\.rule\\..*"))
                .sorted();
    }

    @ParameterizedTest
    @MethodSource("codes")
    void everyProblemOfTheLibraryIsFoundFromItsSentence(String code) {
        Problem problem = Problem.of(code, "db7:5225", "1", "orders", "42");

        Problem found = ProblemSentences.problemOf(ProblemSentences.sentenceOf(problem));

        assertThat(found.code()).isEqualTo(code);
        assertThat(found.in(Locale.GERMAN)).isEqualTo(problem.in(Locale.GERMAN));
    }

    @Test
    void anOutcomeThatIsRebuiltFromItsComponentStillKnowsItsCodeAndNestedProblem() {
        Problem nested = Problem.of("network", "reset");
        String what = new AcquireOutcome.Unknown(Problem.of("lost.reply", nested)).what();

        Problem found = new AcquireOutcome.Unknown(new StringBuilder(what).toString()).problem();

        assertThat(found.code()).isEqualTo("lost.reply");
        assertThat(found.parts()).singleElement().isInstanceOfSatisfying(Problem.class, part -> assertThat(part.code())
                .isEqualTo("network"));
    }

    @Test
    void aSentenceOfSomebodyElseStaysVerbatim() {
        assertThat(ProblemSentences.problemOf("Connection reset: by peer").code())
                .isEqualTo("verbatim");
    }
}
