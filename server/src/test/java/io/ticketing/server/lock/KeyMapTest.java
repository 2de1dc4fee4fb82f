package io.ticketing.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.testing.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyMapTest {
    @Test
    void behavesLikeAMap() {
        Seeds.each(5, random -> {
            KeyMap<Integer> map = new KeyMap<>();
            Map<Key, Integer> model = new HashMap<>();
            for (int i = 0; i < 200; i++) {
                Key key = Key.of(random.nextInt(50) + ":order");
                if (random.nextBoolean()) {
                    assertThat(map.put(key, i)).isEqualTo(model.put(key, i));
                } else {
                    assertThat(map.remove(key)).isEqualTo(model.remove(key));
                }
            }
            Map<Key, Integer> visited = new HashMap<>();
            map.forEach(visited::put);
            assertThat(visited).isEqualTo(model).hasSize(map.size());
            assertThat(map.values()).containsExactlyInAnyOrderElementsOf(model.values());
        });
    }

    @Test
    void keysOfOneHashCodeAreSpreadOverTheShards() {
        KeyMap<Integer> map = new KeyMap<>();
        for (int bits = 1 << 14; bits < 1 << 15; bits++) {
            map.put(Key.of(Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB")), bits);
        }

        assertThat(IntStream.range(0, KeyMap.SHARDS)
                        .map(shard -> map.keys(shard).size()))
                .allMatch(size -> size < 1_000);
    }
}
