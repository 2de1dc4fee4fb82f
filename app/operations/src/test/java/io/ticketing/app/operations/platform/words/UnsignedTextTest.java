package io.ticketing.app.operations.platform.words;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnsignedTextTest {
    @ParameterizedTest
    @CsvSource({"31, 31", "' 31 ', 31", "+31, 31", "0x1f, 31", "0X1F, 31", "18446744073709551615, -1"})
    void decimalAndHexAreRead(String typed, long number) {
        assertThat(UnsignedText.parse(typed)).hasValue(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0x", "0x+1", "-1", "1f", "18446744073709551616"})
    void otherTextsAreRejected(String typed) {
        assertThat(UnsignedText.parse(typed)).isEmpty();
    }
}
