package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownTokensTest {
    private static final long CLOCK = 31_000_000_000_000L;

    private final UnknownTokens tokens = new UnknownTokens();

    static ReportedEvent release(String key, long token, long connection, String address, long atNanos) {
        return new ReportedEvent(
                1,
                ObservedEvent.Kind.NOT_CURRENT,
                MatrixRow.R4,
                null,
                atNanos,
                0,
                List.of(Key.of(key)),
                0,
                token,
                0,
                connection,
                address,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                WireVersion.V0_3);
    }

    private void refuse(String key, long token) {
        tokens.refused(release(key, token, 1, "10.0.3.1:4000", 0));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an older process,            31000000000000, 30000000000007 30000000000900, 2",
        "an older process and probes, 31000000000000, 1 30000000000007 -1 30000000000900, 2",
        "a server that started later, 31000000000000, 32000000000007 32000000000008, 0",
        "doctor and keep-alives,      31000000000000, 1 1 1 1 1 1 -1 -1, 0",
        "made-up tokens,              31000000000000, 0 1 2 3 12345, 0",
        "mistyped tokens,             31000000000000, 30000000000007 31000000090008, 0",
        "second releases,             31000000000000, 31000000000002 31000000000003, 0",
        "counted tokens,              0,              500 501, 2",
        "doctor at counted tokens,    0,              1 1 1 1 1 1 -1 -1 99, 0"
    })
    void onlyASeriesOfTokensThatAnOlderProcessCanHaveIssuedCounts(String what, long floor, String sent, int expected) {
        for (int grant = 1; grant <= 10; grant++) {
            tokens.issued(floor + grant);
        }
        int keys = 0;
        for (String token : sent.split(" ", -1)) {
            refuse("order:" + keys++, Long.parseLong(token));
        }
        assertThat(tokens.ofOlderProcess(floor + 10)).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"0", "31000000000000"})
    void doctorShowsNothingOnAServerWithoutAnyGrant(long floor) {
        for (int probe = 0; probe < 12; probe++) {
            refuse("probe:" + probe, 1);
        }
        assertThat(tokens.ofOlderProcess(floor)).isEmpty();
    }

    @Test
    void twoGuessesAtTheTokenOfOneKeyAreNoSeries() {
        refuse("ledger", CLOCK / 10);
        refuse("ledger", CLOCK / 10 + 1);
        assertThat(tokens.ofOlderProcess(CLOCK)).isEmpty();
    }
}
