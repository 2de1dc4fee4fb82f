package io.ticketing.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommittedStateTest {
    private record Moment(CommittedState.Mark mark, List<Object> content) {}

    /** Returns everything that a reader can learn from the state. */
    private static List<Object> contentOf(LockState state) {
        List<Object> content = new ArrayList<>(List.of(
                state.keyCount(),
                state.grantedKeyCount(),
                state.lapsedCount(),
                state.holderCount(),
                state.waiterCount(),
                state.longestQueue(),
                state.highestToken()));
        for (Key key : Step.KEYS) {
            int shard = KeyMap.shardOf(key);
            content.add(state.view(key));
            content.add(state.queue(key, 1));
            content.add(state.queue(key, 100));
            content.add(state.keys(shard).stream().sorted().toList());
            content.add(state.contendedKeys(shard).stream().sorted().toList());
        }
        return content;
    }

    @Test
    void itShowsTheTableAsItWasAtTheLastCommittedMarkWhateverHasHappenedSince() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Run run = new Run(TableDriver.ROOMY);
            CommittedState committed = run.table.trackCommits();
            List<Object> expected = contentOf(run.table);
            ArrayDeque<Moment> uncommitted = new ArrayDeque<>();
            for (Step step : Step.sequence(random, 80)) {
                run.take(step);
                uncommitted.add(new Moment(committed.mark(), contentOf(run.table)));
                while (!uncommitted.isEmpty() && random.nextInt(5) < 2) {
                    Moment oldest = uncommitted.remove();
                    committed.advanceTo(oldest.mark());
                    expected = oldest.content();
                }
                assertThat(contentOf(committed)).as("seed %d", seed).isEqualTo(expected);
            }
        }
    }
}
