package io.ticketing.app.console.views.keys.acquire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CompletionSearchTest {
    private final AtomicInteger read = new AtomicInteger();
    private final CompletionSearch suggestions = new CompletionSearch(
            () -> Stream.generate(() -> Key.of("order:" + read.incrementAndGet()))
                    .limit(1_000),
            () -> Stream.of(new KeyPattern("user:*"), new KeyPattern("order:*")));

    @Test
    void aFewKeysFollowTheMatchingPatterns() {
        suggestions.want("ord");
        assertThat(suggestions.find("ord")).extracting(Key::text).hasSize(8).startsWith("order:*", "order:1");
    }

    @Test
    void aSearchForAnOutdatedTextStopsWithoutAResult() {
        suggestions.want("orde");
        assertThatThrownBy(() -> suggestions.find("ord")).isInstanceOf(CancellationException.class);
        assertThat(read).hasValueLessThan(2);
    }
}
