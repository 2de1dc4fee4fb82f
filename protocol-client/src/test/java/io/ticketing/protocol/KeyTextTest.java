package io.ticketing.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "a\0b",
                "a\tb",
                "C:\\temp",
                "\\\\host\\$1",
                "end\\",
                "\\u{0}",
                "a\u200bb",
                "\udbff\udfff"
            })
    void anEscapedKeyIsReadBackAsTheSameKey(String key) {
        assertThat(KeyText.unescaped(KeyText.escaped(key))).contains(key);
        assertThat(KeyText.ofField(KeyText.forField(Key.of(key)))).isEqualTo(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\data\\temp", "end\\", "\\u{110000}", "\\u{}"})
    void textWithAnInvalidEscapeIsTakenLiterallyInAField(String typed) {
        assertThat(KeyText.unescaped(typed)).isEmpty();
        assertThat(KeyText.ofField(typed)).isEqualTo(typed);
    }

    @Test
    void anUnpairedSurrogateIsRefusedInsteadOfNamingAnotherKey() {
        assertThatThrownBy(() -> Key.of("a\uD800")).isInstanceOf(IllegalArgumentException.class);
        assertThat(Key.of("a\uD83D\uDD12").length()).isEqualTo(5);
    }
}
