package io.ticketing.app.console.views.contention.blockers;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.ScriptedLocks;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChainRendererTest {
    private final ScriptedLocks locks = new ScriptedLocks(7_200 * SECOND);
    private final InsightFixture insight = new InsightFixture();

    private InsightSnapshot snapshot() {
        return insight.of(locks.after(30), InsightQuery.DEFAULT);
    }

    private static ChainRenderer pictureOf(InsightSnapshot seen, double ems) {
        return new ChainRenderer(seen.blockers().worst(), seen.graph().cycles(), NameTable.EMPTY, ems);
    }

    private static List<String> labels(ChainRenderer picture) {
        return picture.boxes().stream()
                .map(box -> box.column() + " " + box.name() + " " + box.count())
                .toList();
    }

    @Test
    void aWaiterThatBlocksOthersHasABoxOfItsOwnAndTheRestShareOne() {
        locks.hold(1, "a")
                .hold(600, "b")
                .queue(2, "a")
                .queue(600, "a")
                .queue(3, "a")
                .queue(4, "b");

        assertThat(labels(pictureOf(snapshot(), 120)))
                .containsExactly(
                        "0 10.0.3.1:4000 0",
                        "1 a 3",
                        "2 10.0.3.60:4000 1",
                        "3 b 1",
                        "4 10.0.3.4:4000 1",
                        "2 Other waiters 2");
    }

    @Test
    void waitersWhoseRequestsWereMissedAreDrawnAndCounted() {
        locks.hold(1, "a").queue(2, "a").queue(3, "a");
        var _ = locks.script.take();
        locks.after(1).queue(4, "a");
        InsightSnapshot seen = snapshot();

        assertThat(seen.blockers().worst().getFirst().direct()).isEqualTo(3);
        assertThat(labels(pictureOf(seen, 120))).containsExactly("0 10.0.3.1:4000 0", "1 a 3", "2 Waiters 3");
    }

    @Test
    void theEndOfALongChainIsCountedInOneBox() {
        for (int link = 0; link < 8; link++) {
            locks.hold(600 + 10 * link, "k" + link);
        }
        for (int link = 1; link < 8; link++) {
            locks.queue(600 + 10 * link, "k" + (link - 1));
        }
        InsightSnapshot seen = snapshot();

        assertThat(seen.blockers().worst().getFirst().waiting()).isEqualTo(7);
        assertThat(labels(pictureOf(seen, 120))).hasSize(9).endsWith("8 Waiters, 3 behind them 1");
    }

    @Test
    void onlyTheArrowsOfACycleAreMarked() {
        locks.hold(1, "a").hold(2, "b").queue(1, "b").queue(2, "a").queue(3, "a");
        var _ = insight.of(locks, InsightQuery.DEFAULT);

        assertThat(pictureOf(insight.at(InsightQuery.DEFAULT, locks.script.now + SECOND), 120)
                        .boxes())
                .filteredOn(ChainRenderer.Box::isOnCycle)
                .extracting(ChainRenderer.Box::name)
                .containsExactlyInAnyOrder("a", "10.0.3.2:4000", "b", "10.0.3.1:4000");
    }

    @Test
    void theBoxesShareTheAvailableWidth() {
        locks.hold(1, "a").hold(600, "b").queue(600, "a").queue(4, "b");
        InsightSnapshot seen = snapshot();

        for (double ems : new double[] {70, 110}) {
            assertThat(pictureOf(seen, ems).width(1)).isBetween(ems - 5, ems);
        }
    }
}
