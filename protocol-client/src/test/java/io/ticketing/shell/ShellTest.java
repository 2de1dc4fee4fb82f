package io.ticketing.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShellTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "x&calc&", "a|b", "a>b", "a<b", "%CD%", "!a!", "a^b", "a\"b", "$a", "a`b", "*", "a?", "“a”", "‘a’",
                "a＂b", "a b\\", "a\nb", ""
            })
    void aWordThatQuotesDoNotProtectOnWindowsIsLeftOut(String word) {
        assertThat(Shell.WINDOWS.line("run", word)).isEqualTo("run FILL-IN");
        assertThat(Shell.ANY.line("run", word)).isEqualTo("run FILL-IN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@a", "-a.b", "a,b", "a;b", "it's", "[::1]:5225", "~", "#a", "Plan (1).yaml", "Köln"})
    void aWordThatPowerShellWouldChangeGetsDoubleQuotes(String word) {
        assertThat(Shell.WINDOWS.line(word)).isEqualTo(Shell.ANY.line(word)).isEqualTo('"' + word + '"');
    }

    @Test
    void aWindowsPathIsWrittenOnlyForWindows() {
        assertThat(Shell.WINDOWS.line("C:\\plans\\", "C:\\My Plans\\a.yaml"))
                .isEqualTo("C:\\plans\\ \"C:\\My Plans\\a.yaml\"");
        assertThat(Shell.ANY.canWrite("C:\\plans")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSIX", "ANY"})
    @DisabledOnOs(OS.WINDOWS)
    void aRealShellPassesEveryWrittenWordOnUnchanged(Shell shell) throws IOException {
        List<String> words = IntStream.rangeClosed(' ', '~')
                .mapToObj(Character::toString)
                .flatMap(each -> Stream.of(each, each + "a", "a" + each + "b" + each))
                .filter(shell::canWrite)
                .toList();
        Process process =
                new ProcessBuilder("/bin/sh").redirectErrorStream(true).start();
        try (OutputStream typed = process.getOutputStream()) {
            typed.write(("printf '%s\\n' " + shell.line(words)).getBytes(UTF_8));
        }

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .hasSizeGreaterThan(200)
                .containsExactlyElementsOf(words);
    }
}
