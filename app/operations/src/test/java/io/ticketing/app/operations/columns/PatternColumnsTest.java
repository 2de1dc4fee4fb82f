package io.ticketing.app.operations.columns;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternColumnsTest {
    @ParameterizedTest
    @CsvSource({"0, 0, ''", "5000, 5000, 5 s", "5000, 5012, 5 s", "30000, 600000, 30 s–10 min"})
    void measuredLeasesAreRoundedToWholeSeconds(long shortestMillis, long longestMillis, String shown) {
        long shortest = TimeUnit.MILLISECONDS.toNanos(shortestMillis);
        long longest = TimeUnit.MILLISECONDS.toNanos(longestMillis);

        assertThat(PatternColumns.lease(new PatternSummary(
                        new KeyPattern("job:*"),
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        shortest,
                        longest,
                        0,
                        0,
                        0,
                        0,
                        LeaseFit.UNKNOWN,
                        0,
                        KeyProfile.UNKNOWN,
                        new Balance(Tally.of(Map.of()), Optional.empty(), Optional.empty()))))
                .isEqualTo(shown);
    }
}
