package io.ticketing.app.operations.output.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormulaEscaperTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1", "x;=1+1;", "Ida,@desk;+49", "a; =1,\"-2", "Ida's, '@desk", ";=;=", ""})
    void unescapingRestoresTheOriginalText(String text) {
        assertThat(FormulaEscaper.unescaped(FormulaEscaper.escaped(text))).isEqualTo(text);
    }
}
