package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.ShellWithServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the program as a process in locales that are missing, not UTF-8, or not English. */
class LocalesTest extends ShellWithServer {

    private void acquire(String key) {
        new RunningCommand("acquire", key, "--wait", "60", "--lease", "240", "-s", address.toString())
                .assertExitCode(0);
    }

    /** Compiles a locale in the test's directory, and returns the shell line that selects it. */
    private String locale(String language, String encoding) throws Exception {
        String choice = "export LOCPATH=$PWD LC_ALL=" + language + "." + encoding + "\n";
        String made = shell.run("localedef -i " + language + " -f " + encoding + " ./" + language + "." + encoding
                + "\n" + choice + "locale charmap");
        assumeTrue(made.strip().equals(encoding), "localedef or its sources (package locales) are missing: " + made);
        return choice;
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LC_ALL=C"})
    @Tag("clusters")
    void argumentsArriveIntactInALocaleThatTheMachineLacks(String forwarded) throws Exception {
        assertThat(shell.run(forwarded + " ticketing acquire größe --wait 60" + serverFlags + " -- echo /srv/Müller"))
                .isEqualTo("/srv/Müller\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LANG=xx_XX.UTF-8 ticketing-without-launcher keys --filter größe",
                "TICKETING_OBSERVER_TOKEN=größe ticketing-without-launcher keys",
                "ticketing acquire $(printf 'gr\\366sse')"
            })
    @Tag("clusters")
    void undecodableInputIsRefused(String line) throws Exception {
        assertThat(shell.run(line + serverFlags + "; echo $?"))
                .contains("could not be decoded", "LC_ALL")
                .endsWith("\n2\n");
    }

    @Test
    void aKeyMayHaveTheReplacementCharacterItself() throws Exception {
        assertThat(shell.run("ticketing acquire a\uFFFD --json --wait 60" + serverFlags))
                .contains("granted", "a\uFFFD");
    }

    @Test
    @Tag("clusters")
    void inLatin1TextIsLatin1WithEscapesAndJsonStaysUtf8() throws Exception {
        String latin1 = locale("de_DE", "ISO-8859-1");
        acquire("größe:주");
        String keys = latin1 + "ticketing keys --filter $(printf 'gr\\366')" + serverFlags;

        assertThat(shell.run(keys + " | iconv -f ISO-8859-1 -t UTF-8")).contains("größe:\\u{C8FC}");
        assertThat(shell.run(keys + " --json")).contains("größe:주");
    }

    @Tag("failures")
    @ParameterizedTest
    @CsvSource({"de_DE, UTF-8", "es_ES, UTF-8", "ko_KR, EUC-KR"})
    void failuresAreDistinguishedInEverySystemLanguage(String language, String encoding) throws Exception {
        String chosen = locale(language, encoding);
        assumeFalse(
                shell.run(chosen + "cat nothing").contains("No such file"),
                "the system's messages are not translated (package libc-l10n)");

        assertThat(shell.run(chosen + "{ ticketing scenario run; echo $? >&2; } | true"))
                .isEqualTo("0\n");
        assertThat(shell.run(chosen + "ticketing scenario list >/dev/full; echo $?"))
                .endsWith("\n2\n");
        assertThat(shell.run(chosen + "ticketing serve --observer off --listen 0.3=" + address))
                .contains("the port is in use");
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String closed = "127.0.0.1:" + notListening.getLocalPort();
            assertThat(shell.run(chosen + "ticketing doctor " + closed + " --observer " + closed))
                    .contains("Nothing listens", "Start the server there");
            assertThat(shell.run(chosen + "ticketing acquire k --wait 1 -s " + closed))
                    .contains("Nothing listens");
            assertThat(shell.run(chosen + "ticketing keys -s " + closed + " -o " + closed))
                    .contains("Nothing listens");
        }
    }
}
