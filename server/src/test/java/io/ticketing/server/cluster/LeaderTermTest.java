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
    private final List<Batch> publishedBatches = new ArrayList<>();
    private final LeaderTerm term = begun();

    private LeaderTerm begun() {
        Replica replica = new Replica();
        replica.apply(new LogEntry.Takeover(0), 6, 0);
        return new LeaderTerm(
                replica.copy(),
                LockLimits.DEFAULT,
                TokenFloor.NONE,
                ExpiryRule.AT_ONCE,
                Durability.EVERY_LEASE,
                0,
                _ -> null,
                (entry, _) -> proposed.add(entry),
                _ -> {},
                publishedBatches::add);
    }

    private void acquire(String key, long wait) {
        term.apply(new Command.Acquire(new Requester(1, 1), KeySet.of(Key.of(key)), 1, wait, 10), 0);
        term.flush(0);
    }

    @Test
    void entriesCarryTheTermAndAreNumbered() {
        acquire("a", 0);
        term.applied(1, 0);
        acquire("b", 0);

        assertThat(proposed)
                .extracting(entry ->
                        ((LogEntry.Decisions) entry).takeoverIndex() + "/" + ((LogEntry.Decisions) entry).sequence())
                .containsExactly("6/1", "6/2");
    }

    @Test
    void theEntryThatAnnouncesTheTakeoverIsFirstAndEmpty() {
        term.announceTakeover(0);
        acquire("a", 0);
        assertThat(proposed).containsExactly(new LogEntry.Decisions(6, 1, List.of()));
        term.applied(1, 0);
        term.flush(0);

        assertThat(((LogEntry.Decisions) proposed.getLast()).sequence()).isEqualTo(2);
        assertThat(publishedBatches)
                .singleElement()
                .satisfies(batch -> assertThat(batch.isEmpty()).isTrue());
    }

    @Test
    void decisionsMadeWhileAnEntryIsInFlightGoIntoTheNextEntry() {
        acquire("a", 0);
        acquire("b", 0);
        acquire("c", 0);
        assertThat(proposed).hasSize(1);
        term.applied(1, 0);
        term.flush(0);

        assertThat(proposed).hasSize(2);
        assertThat(((LogEntry.Decisions) proposed.getLast()).decisions()).hasSize(2);
    }

    @Test
    void anInFlightBatchIsInDoubtUntilItIsApplied() {
        acquire("a", 0);
        List<Batch> onItsWay = term.inDoubt();
        term.applied(1, 0);

        assertThat(publishedBatches).isEqualTo(onItsWay).hasSize(1);
        assertThat(term.inDoubt()).isEmpty();
        assertThat(term.nextSequence()).isEqualTo(2);
    }

    @Test
    void theNextEntryWaitsForRequestsFromClientsJustAnswered() {
        answerEight();
        acquire("again", 0);
        assertThat(proposed).hasSize(2);
        assertThat(term.flushAgainNanos()).isEqualTo(BatchingPolicy.MIN_LINGER_NANOS);
        term.flush(BatchingPolicy.MIN_LINGER_NANOS);

        assertThat(proposed).hasSize(3);
        assertThat(term.flushAgainNanos()).isEqualTo(Long.MAX_VALUE);
    }

    private void answerEight() {
        for (int i = 0; i <= 8; i++) {
            acquire("key-" + i, 0);
        }
        term.applied(1, 0);
        term.flush(0);
        term.applied(2, 0);
    }

    @Test
    void effectsWithoutAReplyArePublishedAfterEarlierDecisions() {
        acquire("a", 0);
        acquire("a", 9);
        assertThat(publishedBatches).isEmpty();
        term.applied(1, 0);
        term.flush(0);

        assertThat(publishedBatches).hasSize(2);
        assertThat(proposed).hasSize(1);
    }

    @Test
    void entriesThatWereNeverProposedOrComeOutOfOrderAreABug() {
        assertThatThrownBy(() -> term.applied(1, 0)).isInstanceOf(IllegalStateException.class);
        acquire("a", 0);
        acquire("b", 0);
        assertThatThrownBy(() -> term.applied(2, 0)).isInstanceOf(IllegalStateException.class);
    }
}
