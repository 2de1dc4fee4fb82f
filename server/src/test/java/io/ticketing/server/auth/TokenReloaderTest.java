package io.ticketing.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.server.endtoend.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the reloader's checks by hand, without its thread. */
class TokenReloaderTest implements AuthenticatedConnections {
    private static final String OLD = "the-old-secret-of-billing";
    private static final String NEW = "the-new-secret-of-billing";
    private static final String UNNAMED = "the-secret-without-a-name";

    private final LogLines log = new LogLines();
    private final List<AcceptedTokens> enforced = new ArrayList<>();
    private Set<ClientToken> inUse = Set.of();
    private TokenReloader reloader;

    @TempDir
    private Path directory;

    @BeforeEach
    void open() throws IOException {
        write("billing", OLD);
        reloader = TokenReloader.open(
                new TokenDirectory(directory, ObserverToken.NONE, MonitorToken.NONE), ClientToken.of(UNNAMED));
    }

    @AfterEach
    void close() {
        reloader.close();
        log.close();
    }

    @Override
    public void closeUnlessAccepted(AcceptedTokens tokens) {
        enforced.add(tokens);
    }

    @Override
    public Set<ClientToken> tokensInUse() {
        return inUse;
    }

    @Test
    void aChangeTakesEffectOnceItHasBeenReadTwice() throws IOException {
        write("billing", NEW);

        check(1);
        assertThat(nameOf(OLD)).contains("billing");
        assertThat(nameOf(NEW)).isEmpty();

        check(5);
        assertThat(nameOf(OLD)).isEmpty();
        assertThat(nameOf(NEW)).contains("billing");
        assertThat(enforced).containsExactly(reloader.accepted());
    }

    @Test
    void aHalfWrittenFileRevokesNothing() throws IOException {
        write("billing", OLD.substring(0, 20));
        check(1);
        write("billing", OLD);
        check(3);

        assertThat(enforced).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void anEmptyDirectoryKeepsThePreviousTokensAndIsReportedUntilItIsRepaired() throws IOException {
        Files.delete(directory.resolve("billing"));

        check(TokenReloader.CHECKS_BETWEEN_WARNINGS + 2);

        assertThat(nameOf(OLD)).contains("billing");
        assertThat(nameOf("")).isEmpty();
        assertThat(reloader.isStale()).isTrue();
        assertThat(log.lines()).hasSize(2).allMatch(line -> line.startsWith("keeping the previous client tokens: "));

        write("billing", OLD);
        check(2);
        assertThat(reloader.isStale()).isFalse();
        assertThat(log.lines().getLast()).endsWith("are in use: billing");
    }

    @Test
    void aBrokenFileKeepsAllPreviousTokens() throws IOException {
        write("billing", NEW);
        write("search", "");

        check(2);

        assertThat(nameOf(OLD)).contains("billing");
        assertThat(nameOf(NEW)).isEmpty();
        assertThat(log.lines()).singleElement().asString().contains("search is empty");
    }

    @Test
    void theUnnamedTokenCanBeGivenANameAndOutlastsIt() throws IOException {
        assertThat(nameOf(UNNAMED)).contains("");

        write("legacy", UNNAMED);
        check(2);
        assertThat(nameOf(UNNAMED)).contains("legacy");

        Files.delete(directory.resolve("legacy"));
        check(2);
        assertThat(nameOf(UNNAMED)).contains("");
    }

    @Test
    void everyTokenIsTriedWhicheverMatches() {
        List<byte[]> tried = new ArrayList<>();

        assertThat(reloader.accepted().identify(tried::add)).isPresent();

        assertThat(tried).hasSize(2);
    }

    @Test
    void theLogSaysWhenTheOldTokenOfARotationIsNoLongerUsed() throws IOException {
        inUse = Set.of(ClientToken.of(OLD));
        write("billing.next", NEW);
        check(2);
        inUse = Set.of(ClientToken.of(NEW));
        check(3 * RotationLog.CHECKS_BETWEEN_LINES);

        assertThat(log.lines())
                .filteredOn(line -> line.contains("in rotation"))
                .containsExactly(
                        "client tokens in rotation: billing has connections, billing.next has no connection",
                        "client tokens in rotation: billing has no connection, billing.next has connections");
    }

    @Test
    void theLogCountsConnectionsThatUsedTheTokenUnnamedAndWithALineBreak() throws IOException {
        inUse = Set.of(ClientToken.of(UNNAMED + "\n"));
        write("billing.old", UNNAMED);
        check(2);

        assertThat(log.lines().getLast()).endsWith("billing has no connection, billing.old has connections");
    }

    private void write(String file, String token) throws IOException {
        Files.writeString(directory.resolve(file), token);
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            reloader.check(this);
        }
    }

    private Optional<String> nameOf(String token) {
        return reloader.accepted()
                .identify(bytes -> Arrays.equals(bytes, ClientToken.of(token).bytes()))
                .map(Credential::name);
    }
}
