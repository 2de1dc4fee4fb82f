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
    private final List<Batch> not = new ArrayList<>();
    private final InDoubtBatches doubts = new InDoubtBatches();
    private final InDoubtBatches.Verdict verdict = new InDoubtBatches.Verdict() {
        @Override
        public void happened(Batch batch) {
            happened.add(batch);
        }

        @Override
        public void didNotHappen(Batch batch) {
            not.add(batch);
        }
    };

    private static LogEntry decisions(long reign, long sequence) {
        return new LogEntry.Decisions(reign, sequence, List.of());
    }

    @Test
    void whatIsAppliedHasHappenedAndATakeOverSettlesTheRest() {
        doubts.add(9, 3, List.of(third, fourth));
        doubts.applied(decisions(9, 3), verdict);
        doubts.applied(new LogEntry.Takeover(0), verdict);

        assertThat(happened).containsExactly(third);
        assertThat(not).containsExactly(fourth);
        assertThat(doubts.isEmpty()).isTrue();
    }

    @Test
    void entriesOfOtherReignsAndPlacesTellNothing() {
        doubts.add(9, 3, List.of(third));
        doubts.applied(decisions(8, 3), verdict);
        doubts.applied(decisions(9, 4), verdict);
        doubts.applied(decisions(9, 2), verdict);

        assertThat(happened).isEmpty();
        assertThat(not).isEmpty();
        assertThat(doubts.takeAll()).containsExactly(third);
        assertThat(doubts.isEmpty()).isTrue();
    }

    @Test
    void entriesBehindTheLastInDoubtTellNothing() {
        doubts.add(9, 3, List.of(third));
        doubts.applied(decisions(9, 3), verdict);
        doubts.applied(decisions(9, 4), verdict);

        assertThat(happened).containsExactly(third);
    }
}
