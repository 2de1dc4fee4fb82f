package io.ticketing.app.console.views.contention.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentCountsTest {
    private static final Optional<Subject.OfClient> CLIENT = Optional.of(new Subject.OfName("customs"));

    private final RecentCounts counts = new RecentCounts();
    private final ClientFormatter formatter = new ClientFormatter(counts);

    private String shownWith(int held, int second) {
        ClientFacts.Row row = new ClientFacts.Row(
                new KeyPattern("tariff:*"),
                Optional.empty(),
                new ClientFacts.Counts(held, 0, 0),
                Optional.empty(),
                OptionalDouble.empty(),
                0,
                List.of());
        long nowNanos = TimeUnit.SECONDS.toNanos(second);
        ClientFacts facts = new ClientFacts(
                List.of(row),
                new ClientFacts.Now(held, 0, 0, 0, 0, 0, true, Set.of()),
                new ClientFacts.Usual(OptionalDouble.empty(), nowNanos, OptionalLong.empty()),
                List.of(),
                List.of());
        counts.add(CLIENT, facts, nowNanos);
        return formatter.figures(Optional.of(facts), nowNanos).getFirst().value() + "; " + formatter.role(row);
    }

    @Test
    void shortHoldsReadTheSameAtEveryMomentUntilTheyHaveStopped() {
        shownWith(0, 0);
        for (int second = 1; second < 30; second++) {
            assertThat(shownWith(second % 3 == 1 ? 2 : 0, second)).isEqualTo("0–2 keys; holds 0–2");
        }

        assertThat(shownWith(0, 40)).isEqualTo("0 keys; ");
    }
}
