package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InDoubtBatchesTest {
    private final Batch third = new Batch();
    private final Batch fourth = new Batch();
    private final List<Batch> happened = new ArrayList<>();
    private final List<Batch> untold = new ArrayList<>();
    private final List<Batch> not = new ArrayList<>();
    private final InDoubtBatches inDoubt = new InDoubtBatches();
    private final InDoubtBatches.Resolution verdict = new InDoubtBatches.Resolution() {
        @Override
        public void happened(Batch batch) {
            happened.add(batch);
        }

        @Override
        public void happenedUntold(Batch batch) {
            untold.add(batch);
        }

        @Override
        public void didNotHappen(Batch batch) {
            not.add(batch);
        }
    };

    private static LogEntry decisions(long takeoverIndex, long sequence) {
        return new LogEntry.Decisions(takeoverIndex, sequence, List.of());
    }

    @Test
    void appliedBatchesTakeEffectAndATakeoverDiscardsTheRest() {
        inDoubt.add(9, 3, List.of(third, fourth));
        inDoubt.applied(decisions(9, 3), verdict);
        inDoubt.applied(new LogEntry.Takeover(0), verdict);

        assertThat(happened).containsExactly(third);
        assertThat(not).containsExactly(fourth);
        assertThat(inDoubt.isAwaited()).isFalse();
    }

    @Test
    void entriesWithAnotherTermOrSequenceResolveNothing() {
        inDoubt.add(9, 3, List.of(third));
        inDoubt.applied(decisions(8, 3), verdict);
        inDoubt.applied(decisions(9, 4), verdict);
        inDoubt.applied(decisions(9, 2), verdict);

        assertThat(happened).isEmpty();
        assertThat(not).isEmpty();
        assertThat(inDoubt.abandon()).containsExactly(third);
        assertThat(inDoubt.isAwaited()).isFalse();
    }

    @Test
    void entriesAfterTheLastInDoubtBatchResolveNothing() {
        inDoubt.add(9, 3, List.of(third));
        inDoubt.applied(decisions(9, 3), verdict);
        inDoubt.applied(decisions(9, 4), verdict);

        assertThat(happened).containsExactly(third);
    }

    @Test
    void theClientsOfAbandonedBatchesAreNotAnsweredAgain() {
        inDoubt.add(9, 3, List.of(third, fourth));
        assertThat(inDoubt.abandon()).containsExactly(third, fourth);
        inDoubt.applied(decisions(9, 3), verdict);
        inDoubt.applied(new LogEntry.Takeover(0), verdict);

        assertThat(untold).containsExactly(third);
        assertThat(happened).isEmpty();
        assertThat(not).isEmpty();
    }
}
