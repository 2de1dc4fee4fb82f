package io.ticketing.app.operations.platform.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.problem.Template;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredProblemsTest {
    private static final ResourceBundle FROZEN = ResourceBundle.getBundle(StoredProblems.FROZEN_SENTENCES, Locale.ROOT);

    static Stream<String> frozenCodes() {
        return FROZEN.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("frozenCodes")
    void anOldSentenceGetsItsCodeAndAllThePartsThatTodaysMessageNeeds(String code) {
        String sentence = Template.fill(FROZEN.getString(code), List.of("db7:5225", "1", "orders", "42"));

        Problem read = StoredProblems.DECODER.fromSentence(sentence);

        assertThat(read.code()).isEqualTo(code);
        assertThat(List.of(read.toString(), read.in(Locale.GERMAN)))
                .noneMatch(message -> message.matches(".*\\{\\d.*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Connection reset: by peer", "The client was closed. The client was closed."})
    void anUnknownSentenceStaysAsItIs(String text) {
        assertThat(StoredProblems.DECODER.fromSentence(text).in(Locale.GERMAN)).isEqualTo(text);
    }

    /**
     * Files written by version 0.1.0 contain exactly these sentences. If this test fails, undo the change to the table
     * of sentences.
     */
    @Test
    void theTableOfOldSentencesNeverChanges() {
        CRC32 checksum = new CRC32();
        frozenCodes()
                .forEach(code ->
                        checksum.update((code + "=" + FROZEN.getString(code) + "\n").getBytes(StandardCharsets.UTF_8)));

        assertThat(checksum.getValue()).isEqualTo(110_644_155L);
    }

    @Test
    void aKnownCodeGetsTheCurrentMessageInsteadOfTheStoredOne() {
        assertThat(StoredProblems.DECODER.fromCode("audit.holder", List.of("db7:1"), "an older wording"))
                .isEqualTo(AppProblem.of("audit.holder", "db7:1"));
    }

    @Test
    void aCodeOfANewerVersionKeepsItsEnglishMessage() {
        assertThat(StoredProblems.DECODER
                        .fromCode("not.invented.yet", List.of(), "Something new.")
                        .in(Locale.GERMAN))
                .isEqualTo("Something new.");
    }

    @Test
    void noCodeIsUsedByBothTheLibraryAndTheApp() {
        assertThat(Collections.disjoint(
                        ResourceBundle.getBundle(Problem.BUNDLE, Locale.ROOT).keySet(),
                        ResourceBundle.getBundle(AppProblem.BUNDLE, Locale.ROOT).keySet()))
                .isTrue();
    }

    @Test
    void theProblemsOfARecordingInFormat1HaveTheirCodesAgain(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("old.rec");
        try (InputStream stored = getClass().getResourceAsStream("problems-in-format-1.rec")) {
            Files.copy(stored, file);
        }

        List<String> codes = new ArrayList<>();
        try (Recording recording = Recording.open(file)) {
            recording.forEach(
                    entry -> codes.add(((Signal.Lost) entry.signal()).problem().code()));
        }

        assertThat(codes).containsExactly("closed.stopping", "past.gap", "nobody.listens");
    }
}
