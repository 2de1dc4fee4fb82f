package io.ticketing.app.console.shell.palette;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PaletteSearchTest {
    private static final List<PaletteCommand> COMMANDS = Stream.of(
                    "Show Keys", "Show Events", "Force release…", "Release", "Go to keystone")
            .map(title -> new PaletteCommand(title, "", () -> {}))
            .toList();

    @Test
    void anEmptyQueryFindsAllCommandsInOrder() {
        assertThat(found(""))
                .containsExactly("Show Keys", "Show Events", "Force release…", "Release", "Go to keystone");
    }

    @Test
    void everyTypedWordMustBeThere() {
        assertThat(found("show ev")).containsExactly("Show Events");
        assertThat(found("show nothing")).isEmpty();
    }

    @Test
    void caseAndSpacesAroundDoNotMatter() {
        assertThat(found("  sHOW  KEYS ")).containsExactly("Show Keys");
    }

    @Test
    void aMatchAtTheStartOfATitleRanksBeforeALaterMatch() {
        assertThat(found("release")).containsExactly("Release", "Force release…");
    }

    @Test
    void aMatchAtTheStartOfAWordRanksBeforeOneInTheMiddle() {
        assertThat(found("s")).startsWith("Show Keys", "Show Events");
        assertThat(found("key")).containsExactly("Show Keys", "Go to keystone");
    }

    private static List<String> found(String typed) {
        return PaletteSearch.find(COMMANDS, typed).stream()
                .map(PaletteCommand::title)
                .toList();
    }
}
