package io.ticketing.app.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandMistakesTest {
    private static List<String> warnings(String line) {
        List<String> arguments = List.of(line.split(" "));
        List<String> words =
                arguments.stream().filter(word -> !word.equals("--")).toList();
        return CommandMistakes.ofAcquire(arguments, Key.of(words.getFirst()), words.subList(1, words.size()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "-- find, no key",
        "-- find job, no key",
        "k --, no command",
        "k -- cat /dev/fd/63, cat cannot use /dev/fd/63",
        "k -- job --input=/proc/self/fd/3, descriptors above 2"
    })
    void aLikelyMistakeGetsAWarning(String line, String warning) {
        assertThat(warnings(line)).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"find", "find -- find", "-- -key", "-- order:42 find", "k -- cat /dev/fd/0"})
    void anIntendedLineGetsNone(String line) {
        assertThat(warnings(line)).isEmpty();
    }
}
