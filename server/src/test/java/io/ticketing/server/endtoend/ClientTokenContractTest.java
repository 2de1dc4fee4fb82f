package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.ConnectionState;
import io.ticketing.client.Refusal;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.ClientToken;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a server that accepts only clients that know its client token. */
class ClientTokenContractTest extends WireContract {
    private static final String TOKEN = "a token of 16 by";

    static Stream<String> tokens() {
        return Stream.of(TOKEN, "x".repeat(64), "x".repeat(65), "x".repeat(10_000), "\u00e4\uD83D\uDD11 ".repeat(50));
    }

    @ParameterizedTest
    @MethodSource("tokens")
    void theRightTokenIsAcceptedAtAnyLength(String token) {
        serveWith(token);

        take(connected(options().withClientToken(ClientToken.of(token))), "k");
    }

    static Stream<String> wrongTokens() {
        return Stream.of("", "A token of 16 by", TOKEN + " ", TOKEN + TOKEN, "x".repeat(10_000));
    }

    @ParameterizedTest
    @MethodSource("wrongTokens")
    void aWrongTokenIsRefusedPermanentlyAndAllRequestsFail(String token) {
        serveWith(TOKEN);
        TicketingClient client = open(options().withClientToken(ClientToken.of(token)));
        Refusal refusal = awaitState(client, ConnectionState.Rejected.class).refusal();

        assertThat(refusal.reason()).isEqualTo(Refusal.Reason.AUTH_FAILED);
        assertThat(refusal.sentence()).contains(Integer.toString(address().port()), "Check the token");
        assertThat(refused(ask(client, "k", LONG_SECONDS))).isEqualTo(refusal);
        assertThat(server.<Long>read(it -> it.figures().refusedCount())).isOne();
        assertThat(server.keyCount()).isZero();
    }

    @Test
    void aFinalLineBreakOnEitherSideDoesNotMatter() {
        serveWith(TOKEN);
        take(connected(options().withClientToken(ClientToken.of(TOKEN + "\n"))), "one");

        serveWith(TOKEN + "\n");
        take(connected(options().withClientToken(ClientToken.of(TOKEN))), "other");
    }

    @Test
    void theShortestTokenIsTakenAndAShorterOneIsNotEvenSent() {
        String shortest = "s".repeat(wire.shortestTokenBytes());
        serveWith(shortest);
        take(connected(options().withClientToken(ClientToken.of(shortest))), "k");

        String shorter = shortest.substring(1);
        if (!shorter.isEmpty()) {
            TicketingClient client = open(options().withClientToken(ClientToken.of(shorter)));
            assertThat(awaitState(client, ConnectionState.Rejected.class)
                            .refusal()
                            .sentence())
                    .contains("16 bytes");
            assertThat(server.<Long>read(it -> it.figures().refusedCount())).isZero();
        }
    }

    @Test
    void aTokenWithANulAtItsEnd() {
        serveWith(TOKEN);
        TicketingClient client = open(options().withClientToken(ClientToken.of(TOKEN + "\0")));

        if (wire.distinguishesTrailingNulsInTokens()) {
            awaitState(client, ConnectionState.Rejected.class);
        } else {
            awaitConnected(client);
        }
    }

    private void serveWith(String token) {
        replaceServer(TestServer.start(ClientToken.of(token)));
    }
}
