package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathTextTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"~, ''", "~/a/b, a/b", "~//a, a"})
    void aTildeAtTheBeginningIsTheHomeFolder(String typed, String below) {
        assertThat(PathText.read(typed, UserFolders.of(Map.of("HOME", home.toString()))))
                .isEqualTo(home.resolve(below));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~draft.rec", "./~/a", "a~/b"})
    void anyOtherTildeIsPartOfAName(String typed) {
        assertThat(PathText.read(typed)).isEqualTo(Path.of(typed));
    }

    @ParameterizedTest
    @CsvSource({"~/a, no home folder", "~ada/a, ~NAME"})
    void anUnknownHomeDirectoryIsReported(String typed, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PathText.read(typed, UserFoldersTest.folders("Linux", "?", Map.of())))
                .withMessageContaining(cause);
    }

    @Test
    void aPastedPathLosesItsQuotes() {
        assertThat(PathText.readPasted(" \"my files/ca.pem\" ")).isEqualTo(Path.of("my files/ca.pem"));
    }
}
