package io.ticketing.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.ClientToken;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedTokensTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n", "\r"})
    void aTokenKeepsItsNameWithAnyFinalLineBreak(String ending) {
        Credential billing = new Credential("billing", ClientToken.of("secret"));
        AcceptedTokens tokens = AcceptedTokens.of(ClientToken.of("secret\n"), List.of(billing));

        assertThat(identify(tokens, "secret" + ending)).contains(billing);
        assertThat(tokens.accepts(ClientToken.of("secret" + ending))).isTrue();
        assertThat(identify(tokens, "secre" + ending)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\n\n", " secret ", "secret\n\n", "secret\r\r\n", "secret\n\r"})
    void anyTokenMatchesItselfButNeverTheEmptyToken(String token) {
        AcceptedTokens tokens = AcceptedTokens.only(ClientToken.of(token));

        assertThat(identify(tokens, token)).isPresent();
        assertThat(identify(tokens, "")).isEmpty();
    }

    private static Optional<Credential> identify(AcceptedTokens tokens, String sent) {
        return tokens.identify(
                token -> Arrays.equals(token, ClientToken.of(sent).bytes()));
    }
}
