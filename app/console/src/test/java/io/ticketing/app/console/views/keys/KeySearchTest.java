package io.ticketing.app.console.views.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeySearchTest {
    @Test
    void aPatternFindsItsKeys() {
        assertThat(found("job:*", "job:1", "job:1:log", "my:job:1")).containsExactly("job:1");
    }

    @Test
    void theExactNameComesFirstThenNamesThatStartWithItThenShortOnes() {
        assertThat(found("job:1", "my:job:1", "job:100", "JOB:1", "job:12", "other", "job:1"))
                .containsExactly("job:1", "JOB:1", "job:12", "job:100", "my:job:1");
    }

    @Test
    void everyWordMustOccurInAnyOrderAndCase() {
        assertThat(found(" EU  größe ", "Größe:eu", "Größe:us", "eu:1")).containsExactly("Größe:eu");
    }

    @Test
    void anInvisibleCharacterIsFoundByItsEscape() {
        assertThat(found("a\\tb", "a\tb", "atb")).containsExactly("a\tb");
        assertThat(found("a\\b", "a\\b", "ab")).containsExactly("a\\b");
    }

    @Test
    void theExactNameIsFoundAmongAMillionMatchesAndTheRestIsCounted() {
        Stream<Key> keys = Stream.concat(
                IntStream.range(0, 1_000_000).mapToObj(i -> Key.of("order:" + i)), Stream.of(Key.of("order")));

        assertThat(KeySearch.among(keys, "order", 3))
                .isEqualTo(
                        new KeySearch.Result(List.of(Key.of("order"), Key.of("order:0"), Key.of("order:1")), 999_998));
    }

    private static List<String> found(String typed, String... keys) {
        return KeySearch.among(Stream.of(keys).map(Key::of), typed, 20).best().stream()
                .map(Key::text)
                .toList();
    }
}
