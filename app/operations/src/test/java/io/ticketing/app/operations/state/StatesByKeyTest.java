package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StatesByKeyTest {
    @Test
    void matchesAHashMapUnderInsertsUpdatesAndDeletes() {
        Random random = new Random(1);
        StatesByKey states = new StatesByKey(0);
        Map<Key, ReportedKey> expected = new HashMap<>();
        for (int token = 1; token < 20_000; token++) {
            Key key = Key.of("k" + random.nextInt(300));
            assertThat(states.get(key)).isSameAs(expected.get(key));
            if (random.nextInt(3) == 0) {
                states.delete(key);
                expected.remove(key);
            } else {
                ReportedKey state = Observations.held(key, token, 1, "a:1");
                states.set(state);
                expected.put(key, state);
            }
        }

        assertThat(Map.copyOf(states)).isEqualTo(expected);
        assertThat(states.values()).containsExactlyInAnyOrderElementsOf(expected.values());
    }
}
