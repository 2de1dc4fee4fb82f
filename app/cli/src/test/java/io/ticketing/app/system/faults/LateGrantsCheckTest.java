package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that the chaos tests would notice late grants. */
final class LateGrantsCheckTest {
    private static final long SECOND = 1_000_000_000L;
    private static final KeySet KEY = KeySet.of(Key.of("k"));

    private static History grantAndReleases(long arrivalNanos, Outcome... releases) {
        List<Operation> all = new ArrayList<>();
        all.add(new Operation(1, "a", new Request.Acquire(KEY, 1, 0, SECOND), 0, arrivalNanos, new Outcome.Granted(7)));
        for (Outcome outcome : releases) {
            long nanos = arrivalNanos + all.size();
            all.add(new Operation(all.size() + 1L, "a", new Request.Release(KEY, 7), nanos, nanos, outcome));
        }
        return new History(all, 0);
    }

    @Test
    void aSecondLateGrantFailsTheRun() {
        LateGrants run = new LateGrants();
        run.check(grantAndReleases(SECOND, new Outcome.NotCurrent()));

        assertThatThrownBy(() ->
                        run.check(grantAndReleases(9 * SECOND, new Outcome.NothingDone(), new Outcome.NotCurrent())))
                .hasMessageContaining("after their lease");
    }

    @Test
    void aGrantThatItsHolderMayHaveReleasedIsNotLate() {
        assertThat(LateGrants.in(grantAndReleases(SECOND, new Outcome.Unknown(), new Outcome.NotCurrent())))
                .isEmpty();
    }
}
