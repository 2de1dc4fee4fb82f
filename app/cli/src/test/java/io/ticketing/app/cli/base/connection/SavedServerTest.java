package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.settings.keyring.FakeKeyring;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedServerTest {
    private static final Tokens TOKENS = Tokens.of("client-secret", "observer-secret");
    private static final String SERVER = "db7:5225";

    @TempDir
    private Path folder;

    private final FakeKeyring keyring = new FakeKeyring();
    private final List<String> asked = new ArrayList<>();
    private Optional<String> answer = Optional.empty();

    private SavedServer server(TokenStorage storage, ProfileMarks marks) {
        HostPort client = HostPort.parse(SERVER, 0);
        Profile profile = Profile.of(new Target("prod", client, client.observerByConvention()), "", marks, storage);
        return new SavedServer(
                profile, keyring.tokenStore(folder.resolve("tokens.sealed")), this::ask, IllegalArgumentException::new);
    }

    private Optional<char[]> ask(String question) {
        asked.add(question);
        return answer.map(String::toCharArray);
    }

    @Test
    void tokensComeFromTheKeyringWithoutAPrompt() {
        assertThat(keyring.tokenStore(folder.resolve("none")).store(TokenStorage.KEY_RING, SERVER, TOKENS))
                .isEmpty();
        SavedServer server = server(TokenStorage.KEY_RING, ProfileMarks.NONE);

        assertThat(server.clientToken()).isEqualTo(TOKENS.client());
        assertThat(server.observerToken()).isEqualTo(TOKENS.observer());
        assertThat(asked).isEmpty();
    }

    @Test
    void thePassphraseOfTheFileIsAskedForOnce() {
        var tokenStore = keyring.tokenStore(folder.resolve("tokens.sealed"));
        assertThat(tokenStore.open("right".toCharArray())).isEmpty();
        assertThat(tokenStore.store(TokenStorage.FILE, SERVER, TOKENS)).isEmpty();
        answer = Optional.of("right");
        SavedServer server = server(TokenStorage.FILE, ProfileMarks.NONE);

        assertThat(server.clientToken()).isEqualTo(TOKENS.client());
        assertThat(server.observerToken()).isEqualTo(TOKENS.observer());
        assertThat(asked).hasSize(1);

        answer = Optional.of("wrong");
        assertThatThrownBy(() -> server(TokenStorage.FILE, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("passphrase for the token file is wrong");
    }

    @Test
    void eachTokenIsAskedForWhenItIsNeeded() {
        answer = Optional.of("typed");
        SavedServer server = server(TokenStorage.ASKED, ProfileMarks.NONE);

        assertThat(server.observerToken()).isEqualTo(ObserverToken.of("typed"));
        assertThat(asked).containsExactly("Observer token of prod:");
        assertThat(server(TokenStorage.NONE, ProfileMarks.NONE).clientToken()).isEqualTo(ClientToken.NONE);
    }

    @Test
    void ifPromptingIsImpossibleTheErrorNamesTheAlternative() {
        assertThatThrownBy(() -> server(TokenStorage.ASKED, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("TICKETING_CLIENT_TOKEN");
        keyring.problem = Optional.of(AppProblem.of("keyring.locked"));
        assertThatThrownBy(
                        () -> server(TokenStorage.KEY_RING, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("locked")
                .hasMessageContaining("TICKETING_CLIENT_TOKEN");
    }

    @Test
    void aTunnelThatWasNotConfirmedIsRefused() {
        Target target = Target.at(HostPort.DEFAULT).with(Tunnel.parse("command:forward {local}:{port}"));
        Profile imported =
                Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE).withTunnelConfirmed(false);

        assertThatThrownBy(() -> new SavedServer(
                        imported, keyring.tokenStore(folder.resolve("none")), this::ask, IllegalArgumentException::new))
                .hasMessageContainingAll("not confirmed", "forward {local}:{port}");
    }
}
