package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.UsedHeap;
import io.ticketing.protocol.MatrixRow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("exhaustive")
@Tag("long")
class ManyKeysTest {
    private static final long MILLI = 1_000_000L;
    private static final int KEYS = 1_000_000;
    private static final int KEYS_PER_UPDATE = 500;
    private static final long MIB = 1 << 20;

    private final EventScript script = new EventScript(7_200_000 * MILLI);
    private final FedInsight insight = new FedInsight();

    @Test
    void memoryStopsGrowingAndTheKeyThatSuffersIsKept() {
        script.granted(1, 1, "ledger").queued(2, "ledger");
        contend(0, KEYS / 2);
        long halfway = UsedHeap.bytes();
        InsightSnapshot seen = contend(KEYS / 2, KEYS);

        assertThat(UsedHeap.bytes() - halfway)
                .as("growth during half a million further keys")
                .isLessThan(30 * MIB);
        assertThat(seen.rows())
                .hasSizeLessThanOrEqualTo(InsightLimits.DEFAULT.keys())
                .filteredOn(row -> row.key().text().equals("ledger"))
                .singleElement()
                .matches(row -> row.timeouts() > KEYS / KEYS_PER_UPDATE / 3);
    }

    /** Takes each key once, and lets a client wait in vain for every fifth, at about 10,000 events a second. */
    private InsightSnapshot contend(int from, int to) {
        for (int id = from; id < to; id++) {
            String key = "order:" + id;
            script.granted(3, 10 + id, key).after(MILLI / 4);
            if (id % 5 == 0) {
                script.queued(4, key).timedOut(4, 0, key);
            }
            script.released(MatrixRow.R2, 3, 10 + id, 0, key);
            if (id % KEYS_PER_UPDATE == 0) {
                script.timedOut(2, 125, "ledger").queued(2, "ledger");
                insight.accept(TestChanges.events(script.take()), script.now);
            }
        }
        return insight.snapshot(InsightQuery.DEFAULT, script.now);
    }
}
