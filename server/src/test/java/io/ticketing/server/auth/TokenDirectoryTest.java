package io.ticketing.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.server.check.StartCheck;
import io.ticketing.server.check.StartFinding;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenDirectoryTest {
    private static final String OBSERVER_SECRET = "the-secret-of-observers";

    @TempDir
    private Path directory;

    @Test
    void aTokenIsNamedAfterItsFileUpToTheFirstDot() throws IOException {
        Files.writeString(directory.resolve("billing"), "the-old-secret-of-billing\n");
        Files.writeString(directory.resolve("billing.2027.next"), "the-new-secret-of-billing");
        Files.writeString(directory.resolve("search_eu-1"), "the-secret-of-search");

        TokenDirectory.Usable usable = (TokenDirectory.Usable) read();

        assertThat(usable.names()).containsExactly("billing", "search_eu-1");
        assertThat(usable.byFile().values())
                .contains(
                        new Credential("billing", ClientToken.of("the-old-secret-of-billing")),
                        new Credential("billing", ClientToken.of("the-new-secret-of-billing")));
        assertThat(usable.toString()).doesNotContain("secret-of");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Creating links needs a privilege.")
    void aKubernetesSecretIsReadThroughItsLinks() throws IOException {
        Path version = Files.createDirectory(directory.resolve("..2026_12_27_09_00_00.1"));
        Files.writeString(version.resolve("billing"), "the-secret-of-billing");
        Files.createSymbolicLink(directory.resolve("..data"), version.getFileName());
        Files.createSymbolicLink(directory.resolve("billing"), Path.of("..data", "billing"));

        assertThat(((TokenDirectory.Usable) read()).byFile()).containsOnlyKeys("billing");

        Files.createSymbolicLink(directory.resolve("search"), Path.of("..data", "search"));
        assertThat(problem()).contains("search is neither a file nor a link to a file");
    }

    @ParameterizedTest
    @CsvSource({
        "search, '', is empty",
        "search, fifteen-letters, less than 16 bytes",
        "search, 'the-first-line-of-two\nthe-second', more than one line",
        "search, the-secret-of-billing, the same token as billing",
        "search, the-secret-of-observers, contains the observer token",
        "billing~, the-secret-of-an-editor, is not named like a token",
        "ann@ops, the-secret-of-an-operator, is not named like a token"
    })
    void oneBadFileMakesTheDirectoryUnusableAndIsNamed(String file, String content, String reason) throws IOException {
        Files.writeString(directory.resolve("billing"), "the-secret-of-billing");
        Files.writeString(directory.resolve(file), content);

        assertThat(problem())
                .contains(directory.resolve(file).toString(), reason)
                .doesNotContain("the-secret");
    }

    @ParameterizedTest
    @CsvSource({
        "README, see-the-secret-page-of-the-wiki, named like another kind of file",
        "billing.env, TOKEN=the-secret-of-billing, named like another kind of file",
        "notes.txt, Ask Ann for the-secret., several words",
        "search, the-secret-of-observers, observer token"
    })
    void aFileThatIsEvidentlyNoClientTokenWorksButCausesAWarning(String file, String content, String reason)
            throws IOException {
        Files.writeString(directory.resolve(file), content);

        TokenDirectory.Usable usable = (TokenDirectory.Usable)
                new TokenDirectory(directory, ObserverToken.of(OBSERVER_SECRET + "\n"), MonitorToken.NONE).read();

        assertThat(usable.byFile()).containsOnlyKeys(file);
        assertThat(usable.warnings())
                .filteredOn(warning -> !warning.contains("chmod"))
                .singleElement()
                .asString()
                .contains(directory.resolve(file).toString(), reason)
                .doesNotContain("the-secret");
    }

    @ParameterizedTest
    @CsvSource({
        "ann.kim, ann.lee, 1",
        "ann, ann.newman, 1",
        "ann-10.0.0.1, ann-10.0.0.2, 1",
        "10.0.0.1, 10.0.0.1.next, 0",
        "ann2, ann2.2026.12.01, 0",
        "ann, ann.next, 0",
        "ann.lee, ann.lee.next, 0",
        "ann.2026-12, ann.v2.txt, 0",
        "ann.lee, bob.lee, 0"
    })
    void filesThatShareANameCauseAWarningUnlessTheyAreARotation(String one, String other, int warnings)
            throws IOException {
        Files.writeString(directory.resolve(one), "the-secret-of-the-one");
        Files.writeString(directory.resolve(other), "the-secret-of-the-other");

        assertThat(((TokenDirectory.Usable) read()).warnings())
                .filteredOn(warning -> !warning.contains("chmod"))
                .hasSize(warnings)
                .allSatisfy(warning -> assertThat(warning).contains(one + ", " + other, "share the name ann"));
    }

    @Test
    void theMonitorTokenIsNoClientToken() throws IOException {
        MonitorToken token = new MonitorToken("the-secret-of-monitors");
        Files.writeString(directory.resolve("monitor"), token.text() + "\n");

        assertThat(((TokenDirectory.Unusable) new TokenDirectory(directory, ObserverToken.NONE, token).read())
                        .problem())
                .contains("contains the monitor token");
    }

    @Test
    void theNumberOfTokensIsLimited() throws IOException {
        for (int i = 0; i < TokenDirectory.MAX_TOKENS; i++) {
            Files.writeString(directory.resolve("client" + i), "the-secret-of-client-" + i);
        }
        assertThat(((TokenDirectory.Usable) read()).names()).hasSize(256);

        Files.writeString(directory.resolve("more"), "the-secret-of-one-more");
        assertThat(problem()).contains("more than 256 files");
    }

    @Test
    void aServerDoesNotStartWithAnEmptyOrMissingDirectory() {
        assertThat(configWith(directory, "127.0.0.1:0"))
                .asString()
                .contains("--client-tokens-dir", "contains no token");
        assertThat(configWith(directory.resolve("missing"), "127.0.0.1:0"))
                .asString()
                .contains("it does not exist");
    }

    @Test
    void namedTokensAloneAllowAPublicAddress() throws IOException {
        Files.writeString(directory.resolve("billing"), "the-secret-of-billing");

        assertThat(configWith(directory, "0.0.0.0:5225")).isInstanceOf(ConfigOutcome.Valid.class);
    }

    @Test
    void theStartCheckListsTheNames() throws IOException {
        Files.writeString(directory.resolve("billing"), "the-secret-of-billing");
        Files.writeString(directory.resolve("ann"), "the-secret-of-an-operator");
        ConfigOutcome.Valid valid = (ConfigOutcome.Valid) configWith(directory, "127.0.0.1:0");

        assertThat(new StartCheck(valid.config(), InstantSource.system()).check())
                .contains(new StartFinding("client token", StartFinding.Status.FINE, "named ann, billing"));
    }

    private static ConfigOutcome configWith(Path tokens, String address) {
        return ServerConfigReader.read(
                Optional.empty(),
                Map.of(),
                ServerFlags.NONE
                        .with(ServerSettings.LISTEN, "0.3=" + address)
                        .with(ServerSettings.CLIENT_TOKENS_DIRECTORY, tokens.toString()));
    }

    private TokenDirectory.Contents read() {
        return new TokenDirectory(directory, ObserverToken.of(OBSERVER_SECRET), MonitorToken.NONE).read();
    }

    private String problem() {
        return ((TokenDirectory.Unusable) read()).problem();
    }
}
