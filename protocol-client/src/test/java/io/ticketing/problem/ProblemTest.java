package io.ticketing.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.client.Refusal;
import io.ticketing.protocol.AddressText;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemTest {
    @Test
    void aNestedProblemIsFormattedInTheSameLanguage() {
        Problem lost = Problem.of("lost.reply", Problem.of("closed.server"));

        assertThat(lost.in(Locale.GERMANY))
                .isEqualTo(
                        "Die Antwort ging verloren, und die Anfrage wurde vielleicht ausgeführt. Der Server hat die Verbindung beendet.");
        assertThat(lost.in(Locale.FRANCE))
                .isEqualTo(
                        "The reply was lost, and the request may have been carried out. The server closed the connection.");
    }

    @Test
    void aRecordThatWasMadeFromASentenceEqualsOneThatWasMadeFromItsProblem() {
        Problem closed = Problem.of("closed.client");
        Refusal fromSentence = new Refusal(Refusal.Reason.CLOSED, closed.toString());

        assertThat(fromSentence).isEqualTo(new Refusal(Refusal.Reason.CLOSED, closed));
        assertThat(fromSentence.problem().code()).isEqualTo("closed.client");
    }

    @Test
    void anExceptionKeepsCodeAndParts() {
        assertThatThrownBy(() -> AddressText.clients("db7:x")).satisfies(bad -> {
            assertThat(Problem.from(bad).code()).isEqualTo("address.port.number");
            assertThat(Problem.from(bad).parts()).containsExactly("x");
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 0 keys", "1, 1 key", "11, 11 keys", "1.0, 1.0 keys", "{0}$1, {0}$1 keys"})
    void onlyTheValueOneSelectsTheSingular(String count, String said) {
        assertThat(Template.fill("{0} {0|key|keys}", List.of(count))).isEqualTo(said);
    }
}
