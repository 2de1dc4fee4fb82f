package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderTermTest {
    private final List<LogEntry> proposed = new ArrayList<>();
    private final List<Batch> letOut = new ArrayList<>();
    private final LeaderTerm reign = begun();

    private LeaderTerm begun() {
        Replica replica = new Replica();
        replica.apply(new LogEntry.Takeover(0), 6, 0);
        return new LeaderTerm(
                replica.copy(),
                LockLimits.DEFAULT,
                TokenFloor.NONE,
                (entry, _) -> proposed.add(entry),
                _ -> {},
                letOut::add);
    }

    private void acquire(String key, long wait) {
        reign.apply(new Command.Acquire(new Requester(1, 1), KeySet.of(Key.of(key)), 1, wait, 10), 0);
        reign.flush(0);
    }

    @Test
    void entriesCarryTheReignAndAreNumbered() {
        acquire("a", 0);
        reign.applied(1, 0);
        acquire("b", 0);

        assertThat(proposed)
                .extracting(
                        entry -> ((LogEntry.Decisions) entry).reign() + "/" + ((LogEntry.Decisions) entry).sequence())
                .containsExactly("6/1", "6/2");
    }

    @Test
    void theEntryThatSpreadsTheTakeOverIsTheFirstAndDecidesNothing() {
        reign.spreadTakeover();
        acquire("a", 0);
        assertThat(proposed).containsExactly(new LogEntry.Decisions(6, 1, List.of()));
        reign.applied(1, 0);
        reign.flush(0);

        assertThat(((LogEntry.Decisions) proposed.getLast()).sequence()).isEqualTo(2);
        assertThat(letOut).singleElement().satisfies(batch -> assertThat(batch.isEmpty())
                .isTrue());
    }

    @Test
    void whatIsDecidedWhileAnEntryIsOnItsWayGoesIntoTheNextOne() {
        acquire("a", 0);
        acquire("b", 0);
        acquire("c", 0);
        assertThat(proposed).hasSize(1);
        reign.applied(1, 0);
        reign.flush(0);

        assertThat(proposed).hasSize(2);
        assertThat(((LogEntry.Decisions) proposed.getLast()).decisions()).hasSize(2);
    }

    @Test
    void theBatchOnItsWayIsInDoubtUntilItIsApplied() {
        acquire("a", 0);
        List<Batch> onItsWay = reign.inDoubt();
        reign.applied(1, 0);

        assertThat(letOut).isEqualTo(onItsWay).hasSize(1);
        assertThat(reign.inDoubt()).isEmpty();
        assertThat(reign.nextSequence()).isEqualTo(2);
    }

    @Test
    void theNextEntryWaitsForThoseThatWereAnswered() {
        answerEight();
        acquire("again", 0);
        assertThat(proposed).hasSize(2);
        assertThat(reign.flushAgainNanos()).isEqualTo(BatchingPolicy.MOMENT_NANOS);
        reign.flush(BatchingPolicy.MOMENT_NANOS);

        assertThat(proposed).hasSize(3);
        assertThat(reign.flushAgainNanos()).isEqualTo(Long.MAX_VALUE);
    }

    private void answerEight() {
        for (int i = 0; i <= 8; i++) {
            acquire("key-" + i, 0);
        }
        reign.applied(1, 0);
        reign.flush(0);
        reign.applied(2, 0);
    }

    @Test
    void whatAnswersNobodyWaitsForWhatWasDecidedBeforeIt() {
        acquire("a", 0);
        acquire("a", 9);
        assertThat(letOut).isEmpty();
        reign.applied(1, 0);
        reign.flush(0);

        assertThat(letOut).hasSize(2);
        assertThat(proposed).hasSize(1);
    }

    @Test
    void entriesThatWereNeverProposedOrComeOutOfOrderAreABug() {
        assertThatThrownBy(() -> reign.applied(1, 0)).isInstanceOf(IllegalStateException.class);
        acquire("a", 0);
        acquire("b", 0);
        assertThatThrownBy(() -> reign.applied(2, 0)).isInstanceOf(IllegalStateException.class);
    }
}
