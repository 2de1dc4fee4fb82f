package io.ticketing.app.operations.columns;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FigureTest {
    private static Tally tally(Item item, double amount) {
        return Tally.of(
                Map.of(item, Math.round(item.name().endsWith("NANOS") ? amount * 1e9 : amount), Item.RELEASES, 1L));
    }

    private static Balance balance(Item item, double recent, Double usual) {
        Optional<Tally> calm = Optional.ofNullable(usual).map(amount -> tally(item, amount));
        return new Balance(tally(item, recent), calm, calm);
    }

    @ParameterizedTest
    @CsvSource({
        "REQUESTS, GRANTS, 300, 100, HIGHER",
        "REQUESTS, GRANTS, 299, 100, NONE",
        "REQUESTS, GRANTS, 0, 30, LOWER",
        "REQUESTS, GRANTS, 0, 29, NONE",
        "REQUESTS, GRANTS, 300, , NONE",
        "CONNECTIONS, CONNECTION_NANOS, 4, 1, HIGHER",
        "CONNECTIONS, CONNECTION_NANOS, 3, 1, NONE",
        "FAILURES, TIMEOUTS, 3, 0, WORSE",
        "FAILURES, TIMEOUTS, 2, 0, NONE",
        "FAILURES, TIMEOUTS, 0, 50, NONE",
        "FAILURES, TIMEOUTS, 3, , WORSE",
        "REFUSED_CONNECTIONS, REFUSED_CONNECTIONS, 3, , WORSE",
        "REFUSED_CONNECTIONS, REFUSED_CONNECTIONS, 50, 50, WORSE",
        "MEAN_HOLD, HELD_NANOS, 0.101, 0.001, WORSE",
        "MEAN_HOLD, HELD_NANOS, 0.1, 0.001, NONE",
        "CAUSED, CAUSED_NANOS, 5, 0, WORSE",
        "CAUSED, CAUSED_NANOS, 4.9, 0, NONE",
        "WAITED, WAITED_NANOS, 500, , NONE",
        "REFUSED_TRIES, REFUSED_TRIES, 500, 0, NONE"
    })
    void onlyALargeDifferenceStandsOut(Figure figure, Item item, double recent, Double usual, Deviation expected) {
        assertThat(figure.deviation(balance(item, recent, usual), KeyProfile.UNKNOWN))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "EXPIRIES, EXPIRIES, MUTEX, WORSE",
        "EXPIRIES, EXPIRIES, JOB, NONE",
        "EXPIRIES, EXPIRIES, LEADER, NONE",
        "EXPIRIES, EXPIRIES, MARKER, NONE",
        "FAILURES, TIMEOUTS, LEADER, NONE",
        "FAILURES, BUSY, MARKER, WORSE",
        "WAITED, WAITED_NANOS, LEADER, NONE",
        "MEAN_HOLD, HELD_NANOS, LEADER, NONE"
    })
    void whatIsNormalForAUseDoesNotStandOut(Figure figure, Item item, KeyUse use, Deviation expected) {
        KeyProfile profile = new KeyProfile(Optional.of(use), Expectation.NONE, Optional.empty());

        assertThat(figure.deviation(balance(item, 100, 1.0), profile)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"60, NONE", "61, WORSE"})
    void aDeclaredHoldDoesNotStandOut(int seconds, Deviation expected) {
        KeyProfile profile =
                new KeyProfile(Optional.empty(), Expectation.ofHold(Duration.ofMinutes(1)), Optional.empty());

        assertThat(Figure.MEAN_HOLD.deviation(balance(Item.HELD_NANOS, seconds, 1.0), profile))
                .isEqualTo(expected);
    }
}
