package io.ticketing.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ProblemSentencesTest {
    @Test
    void anOutcomeIsMatchedByItsSentenceAndStillKnowsItsCode() {
        AcquireOutcome.Unknown outcome = new AcquireOutcome.Unknown(Problem.of("network", "reset"));

        assertThat(outcome instanceof AcquireOutcome.Unknown(String what) ? what : "")
                .contains("reset");
        assertThat(outcome.problem().code()).isEqualTo("network");
    }

    @Test
    void aProblemOutlivesAnEarlierOneThatSaidTheSame() {
        ProblemSentences.sentenceOf(Problem.of("network", "twice"));
        String held = ProblemSentences.sentenceOf(Problem.of("network", "twice"));

        System.gc();

        assertThat(ProblemSentences.problemOf(held).code()).isEqualTo("network");
    }

    @Test
    void aProblemIsForgottenWithItsSentence() {
        WeakReference<String> sentence =
                new WeakReference<>(ProblemSentences.sentenceOf(Problem.of("network", "once")));

        await().until(() -> {
            System.gc();
            return sentence.refersTo(null);
        });
    }
}
