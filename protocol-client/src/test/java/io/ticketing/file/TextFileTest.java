package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsHonoured(Charset charset) throws IOException {
        assertThat(TextFile.decode("\uFEFFGröße 열쇠\n".getBytes(charset))).isEqualTo("Größe 열쇠\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "Größe 열쇠\n"})
    void textWithoutAByteOrderMarkIsUtf8(String text) throws IOException {
        assertThat(TextFile.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void wideTextIsNeverTakenForNarrowText(Charset charset) {
        assertThatThrownBy(() -> TextFile.decode("token\n".getBytes(charset)))
                .hasMessage("The file is not valid UTF-8 in line 1; save it as UTF-8.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\r\nb\r\n", "a\rb\r", "\uFEFFa\r\n\uFEFFb\n"})
    void lineEndingsAndConcatenatedFilesAreNormalized(String saved) throws IOException {
        assertThat(TextFile.decode(saved.getBytes(StandardCharsets.UTF_8))).isEqualTo("a\nb\n");
    }

    @Test
    void aControlZNeverBecomesPartOfAToken() {
        assertThatThrownBy(() -> TextFile.decode("secret\032".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(UnreadableText.class)
                .hasMessageContaining("Ctrl-Z in line 1");
    }

    @Test
    void anotherEncodingIsRefusedWithItsLine() {
        assertThatThrownBy(() -> TextFile.decode("a\r\nGröße".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessage("The file is not valid UTF-8 in line 2; save it as UTF-8.");
    }
}
