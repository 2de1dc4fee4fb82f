package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.keyring.FakeKeyRing;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileMarks;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.words.AppProblem;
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

    private final FakeKeyRing ring = new FakeKeyRing();
    private final List<String> asked = new ArrayList<>();
    private Optional<String> answer = Optional.empty();

    private SavedServer server(TokenPlace place, ProfileMarks marks) {
        HostPort client = HostPort.parse(SERVER, 0);
        Profile profile = Profile.of(new Target("prod", client, client.observerByConvention()), "", marks, place);
        return new SavedServer(
                profile, ring.tokenStore(folder.resolve("tokens.sealed")), this::ask, IllegalArgumentException::new);
    }

    private Optional<char[]> ask(String question) {
        asked.add(question);
        return answer.map(String::toCharArray);
    }

    @Test
    void tokensComeFromTheKeyRingWithoutAQuestion() {
        assertThat(ring.tokenStore(folder.resolve("none")).keep(TokenPlace.KEY_RING, SERVER, TOKENS))
                .isEmpty();
        SavedServer server = server(TokenPlace.KEY_RING, ProfileMarks.NONE);

        assertThat(server.clientToken()).isEqualTo(TOKENS.client());
        assertThat(server.observerToken()).isEqualTo(TOKENS.observer());
        assertThat(asked).isEmpty();
    }

    @Test
    void thePassphraseOfTheFileIsAskedForOnce() {
        var tokenStore = ring.tokenStore(folder.resolve("tokens.sealed"));
        assertThat(tokenStore.open("right".toCharArray())).isEmpty();
        assertThat(tokenStore.keep(TokenPlace.FILE, SERVER, TOKENS)).isEmpty();
        answer = Optional.of("right");
        SavedServer server = server(TokenPlace.FILE, ProfileMarks.NONE);

        assertThat(server.clientToken()).isEqualTo(TOKENS.client());
        assertThat(server.observerToken()).isEqualTo(TOKENS.observer());
        assertThat(asked).hasSize(1);

        answer = Optional.of("wrong");
        assertThatThrownBy(() -> server(TokenPlace.FILE, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("passphrase for the token file is wrong");
    }

    @Test
    void eachTokenIsAskedForWhenItIsNeeded() {
        answer = Optional.of("typed");
        SavedServer server = server(TokenPlace.ASKED, ProfileMarks.NONE);

        assertThat(server.observerToken()).isEqualTo(ObserverToken.of("typed"));
        assertThat(asked).containsExactly("Observer token of prod:");
        assertThat(server(TokenPlace.NONE, ProfileMarks.NONE).clientToken()).isEqualTo(ClientToken.NONE);
    }

    @Test
    void whereNobodyCanBeAskedTheOtherWayIsNamed() {
        assertThatThrownBy(() -> server(TokenPlace.ASKED, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("TICKETING_CLIENT_TOKEN");
        ring.problem = Optional.of(AppProblem.of("keyring.locked"));
        assertThatThrownBy(() -> server(TokenPlace.KEY_RING, ProfileMarks.NONE).clientToken())
                .hasMessageContaining("locked")
                .hasMessageContaining("TICKETING_CLIENT_TOKEN");
    }
}
