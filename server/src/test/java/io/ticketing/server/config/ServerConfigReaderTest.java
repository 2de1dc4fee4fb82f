package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.CLIENT_TOKEN_FILE;
import static io.ticketing.server.config.ServerSettings.DEBUG;
import static io.ticketing.server.config.ServerSettings.IDENTITY;
import static io.ticketing.server.config.ServerSettings.KEYS;
import static io.ticketing.server.config.ServerSettings.LISTEN;
import static io.ticketing.server.config.ServerSettings.OBSERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerConfigReaderTest {
    @TempDir
    Path folder;

    @Test
    void withoutAnySourceItListensOnLoopbackAndObservesAHundredPortsAbove() {
        ServerConfig config = valid(read("", Map.of(), ServerFlags.NONE));

        assertThat(config.listeners()).containsExactly(v03("127.0.0.1", 5225));
        assertThat(config.observer()).contains(new HostPort("127.0.0.1", 5325));
        assertThat(config.limits()).isEqualTo(LockLimits.DEFAULT);
        assertThat(config.clientToken().isNone()).isTrue();
        assertThat(config.settings().get(DEBUG)).isFalse();
    }

    @Test
    void everySettingOfTheFileIsTaken() {
        ServerConfig config = valid(read("""
                listen:
                  - 0.3=127.0.0.1:6000
                  - 0.3=[::1]:6001
                observer: localhost:7000
                debug: 1
                limits:
                  waiters-per-key: 1
                  waiters: 2
                  keys: 3
                  connections: 4
                  pipelined-per-connection: 5
                """, Map.of(), ServerFlags.NONE));

        assertThat(config.listeners()).containsExactly(v03("127.0.0.1", 6000), v03("::1", 6001));
        assertThat(config.observer()).contains(new HostPort("localhost", 7000));
        assertThat(config.limits()).isEqualTo(new LockLimits(1, 2, 3, 4, 5));
        assertThat(config.settings().get(DEBUG)).isTrue();
    }

    @Test
    void theEnvironmentOfDeployedServersNamesTheListener() {
        ServerConfig config = valid(read(
                "", Map.of("socket_bind", "127.0.0.2", "server_port", "6100", "debug_mode", "1"), ServerFlags.NONE));

        assertThat(config.listeners()).containsExactly(v03("127.0.0.2", 6100));
        assertThat(config.observer()).contains(new HostPort("127.0.0.2", 6200));
        assertThat(config.settings().get(DEBUG)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"socket_bind, ::1, ::1, 5225", "server_port, 6100, 127.0.0.1, 6100"})
    void oneOfTheTwoVariablesLeavesTheOtherAtItsDefault(String name, String value, String host, int port) {
        assertThat(valid(read("", Map.of(name, value), ServerFlags.NONE)).listeners())
                .containsExactly(v03(host, port));
    }

    @ParameterizedTest
    @CsvSource({
        "socket_bind, 127.0.0.1, 0.4=127.0.0.1:5226",
        "socket_bind, 127.0.0.1, nonsense",
        "server_port, 5225, '0.3=127.0.0.1:5225,wait-zero=forever'"
    })
    void aListenerOfTheFileThatAVariableDisplacesCausesAWarning(String variable, String value, String displaced) {
        String file = "listen:\n  - 0.3=127.0.0.1:5225\n  - " + displaced;

        ConfigOutcome.Valid valid = (ConfigOutcome.Valid) read(file, Map.of(variable, value), ServerFlags.NONE);

        assertThat(valid.warnings())
                .singleElement()
                .asString()
                .contains(displaced + " is ignored", "set " + variable + " to an empty value");
    }

    @Test
    void anEmptyVariableIsIgnored() {
        assertThat(valid(read(
                                "listen: 0.3=127.0.0.1:6000",
                                Map.of("socket_bind", "", "server_port", " "),
                                ServerFlags.NONE))
                        .listeners())
                .containsExactly(v03("127.0.0.1", 6000));
    }

    @Test
    void theEnvironmentComesBeforeTheFile() {
        ServerConfig config = valid(read(
                "listen: 0.3=127.0.0.1:6000\ndebug: 1\nobserver: off",
                Map.of("server_port", "6100", "debug_mode", "0"),
                ServerFlags.NONE));

        assertThat(config.listeners()).containsExactly(v03("127.0.0.1", 6100));
        assertThat(config.settings().get(DEBUG)).isFalse();
        assertThat(config.observer()).isEmpty();
    }

    @Test
    void flagsComeBeforeEverything() {
        ServerConfig config = valid(read(
                "listen: 0.3=127.0.0.1:6000\nobserver: off\nlimits: {keys: 7, waiters: 8}",
                Map.of("server_port", "6100"),
                ServerFlags.NONE
                        .with(LISTEN, List.of("0.3=127.0.0.1:6200"))
                        .with(OBSERVER, "127.0.0.1:6300")
                        .with(KEYS, "9")));

        assertThat(config.listeners()).containsExactly(v03("127.0.0.1", 6200));
        assertThat(config.observer()).contains(new HostPort("127.0.0.1", 6300));
        assertThat(config.limits().keys()).isEqualTo(9);
        assertThat(config.limits().waiters()).isEqualTo(8);
    }

    @Test
    void aFreeClientPortHasAFreeObserverPort() {
        assertThat(valid(read("", Map.of(), listening("0.3=127.0.0.1:0"))).observer())
                .contains(new HostPort("127.0.0.1", 0));
    }

    @Test
    void aMisspeltNameIsReportedWithItsLineAndTheOneThatWasMeant() {
        assertThat(problems(read("debug: 0\nlisten:\n - 0.3=127.0.0.1:1\nlimits:\n  keys: 1\n  waiter: 5\n")))
                .containsExactly(folder.resolve("server.yaml")
                        + ":6: The name \"waiter\" is not known; did you mean \"waiters\"?");
    }

    @Test
    void anUnknownNameWithoutACloseMatchListsAllKnownNames() {
        assertThat(problems(read("colour: true")))
                .singleElement()
                .asString()
                .contains(
                        "client-token-file, client-tokens-dir, cluster, consecutive-tokens, data-dir, debug, history, keep-locks, limits, listen, metrics, monitor, monitor-token-file, names, observer, observer-token-file, tls");
    }

    @Test
    void aRepeatedNameIsReported() {
        assertThat(problems(read("debug: 0\ndebug: 1")))
                .singleElement()
                .asString()
                .contains(":2:", "twice");
    }

    @Test
    void allProblemsAreReportedAtOnce() {
        assertThat(problems(read("lisen: x\nlimits: {keys: 0}", Map.of("server_port", "x"), ServerFlags.NONE)))
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "many", "99999999999", "1.5"})
    void aLimitOutOfRangeIsReportedWithTheRangeAndTheDefault(String value) {
        assertThat(problems(read("limits:\n  keys: " + value)))
                .singleElement()
                .asString()
                .contains(":2:", "from 1 to", value, "1000000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "a: b: c", "\t- x", "\"open", "- 1\n- 2", "just text", "listen: {a: 1}", "limits: 5"})
    void aFileThatIsNotAConfigurationIsReportedWithALine(String text) {
        assertThat(problems(read(text)))
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem).matches("(?s).*server.yaml:\\d+: .*"));
    }

    @Test
    void anEmptyFileSetsNothing() {
        assertThat(valid(read("# nothing\n", Map.of(), ServerFlags.NONE)).listeners())
                .containsExactly(v03("127.0.0.1", 5225));
    }

    @Test
    void aFileThatDoesNotExistIsReportedByName() {
        ConfigOutcome outcome =
                ServerConfigReader.read(Optional.of(folder.resolve("no.yaml")), Map.of(), ServerFlags.NONE);

        assertThat(problems(outcome)).singleElement().asString().contains("no.yaml: The file does not exist");
    }

    @Test
    void aSecondDocumentIsRefusedWithItsLine() {
        assertThat(problems(read("metrics: 9464\n---\nobserver: 5226")))
                .singleElement()
                .asString()
                .contains("server.yaml:3:", "second document");
        assertThat(problems(read("---\n---\nobserver: 5226")))
                .singleElement()
                .asString()
                .contains("second document");
    }

    @Test
    void anUnclosedQuoteIsReportedWithTheLineInWhichItBegins() {
        assertThat(problems(read("listen: 5225\nmetrics: '9464\nobserver: 5226")))
                .singleElement()
                .asString()
                .contains("server.yaml:3: This is not valid YAML in column 15", "that begins in line 2");
    }

    @Test
    void aFileThatIsNotTextIsReported() throws IOException {
        Path file = folder.resolve("server.yaml");
        Files.write(file, "listen: é".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(problems(ServerConfigReader.read(Optional.of(file), Map.of(), ServerFlags.NONE)))
                .singleElement()
                .asString()
                .contains("not valid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:5225",
                "0.5=127.0.0.1:1",
                "0.3=",
                "0.3=127.0.0.1:x",
                "0.3=127.0.0.1:70000",
                "0.3=127.0.0.1:1,wait=2",
                "0.3=[::1"
            })
    void aFlagThatIsNoListenerIsReportedByItsName(String value) {
        assertThat(problems(read("", Map.of(), listening(value))))
                .singleElement()
                .asString()
                .startsWith("--listen: ");
    }

    @Test
    void twoListenersOnOnePortAreReported() {
        ServerFlags flags = ServerFlags.NONE.with(LISTEN, List.of("0.3=127.0.0.1:6000", "0.3=127.0.0.1:6000"));

        assertThat(problems(read("", Map.of(), flags)))
                .singleElement()
                .asString()
                .contains("listed twice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "192.168.1.5", "[::]", "example.com", "127.0.0.1.example.com"})
    void aListenerThatOthersReachNeedsAClientToken(String host) {
        assertThat(problems(read("", Map.of(), listening("0.3=" + host + ":5225"))))
                .singleElement()
                .asString()
                .contains("TICKETING_CLIENT_TOKEN");
    }

    @Test
    void withAClientTokenAListenerIsOpenToOthersWhileTheObserverPortStaysLocal() {
        ServerConfig config =
                valid(read("", Map.of("TICKETING_CLIENT_TOKEN", "secret"), listening("0.3=0.0.0.0:5225")));

        assertThat(config.listeners()).containsExactly(v03("0.0.0.0", 5225));
        assertThat(config.observer()).contains(new HostPort("127.0.0.1", 5325));
        assertThat(config.toString()).doesNotContain("secret");
    }

    @Test
    void withAnObserverTokenTheObserverPortMayBeOpenToOthers() {
        ServerFlags flags = ServerFlags.NONE.with(OBSERVER, "0.0.0.0:5325");

        ServerConfig config = valid(read("", Map.of("TICKETING_OBSERVER_TOKEN", "secret"), flags));

        assertThat(config.observer()).contains(new HostPort("0.0.0.0", 5325));
        assertThat(config.observerToken()).isEqualTo(ObserverToken.of("secret"));
        assertThat(config.toString()).doesNotContain("secret");
    }

    @Test
    void withoutAnObserverTokenAnOpenObserverPortIsRefusedWithTheVariableToSet() {
        ServerFlags flags = ServerFlags.NONE.with(OBSERVER, "0.0.0.0:5325");

        assertThat(problems(read("", Map.of(), flags)))
                .singleElement()
                .asString()
                .contains("TICKETING_OBSERVER_TOKEN");
    }

    @Test
    void theMonitorTokenIsNeverPrintedAndMustDifferFromTheOthers() {
        String variable = "TICKETING_MONITOR_TOKEN";
        ServerConfig config = valid(read("", Map.of(variable, "secret"), ServerFlags.NONE));
        assertThat(config.withLimits(config.limits()).monitorToken().text()).isEqualTo("secret");
        assertThat(config.toString()).doesNotContain("secret");

        for (String other : List.of("TICKETING_OBSERVER_TOKEN", "TICKETING_CLIENT_TOKEN")) {
            assertThat(problems(read("", Map.of(variable, "secret\n", other, "secret"), ServerFlags.NONE)))
                    .singleElement()
                    .asString()
                    .contains("Use a token of its own")
                    .doesNotContain("secret");
        }
    }

    @Test
    void tokenFilesAreResolvedRelativeToTheConfigurationFile() throws IOException {
        Files.writeString(folder.resolve("client"), "the-secret-of-clients\n");
        Files.writeString(folder.resolve("observer"), "the-secret-of-observers\n");

        ServerConfig config = valid(read(
                "listen: 0.4=0.0.0.0:5225\nclient-token-file: client\nobserver-token-file: " + folder + "/observer",
                Map.of(),
                ServerFlags.NONE));

        assertThat(config.clientToken()).isEqualTo(ClientToken.of("the-secret-of-clients"));
        assertThat(config.observerToken()).isEqualTo(ObserverToken.of("the-secret-of-observers"));
        assertThat(config.toString()).doesNotContain("secret");
    }

    @Test
    void aTokenFileIsNamedByTheHighestSource() throws IOException {
        Path inFlag = Files.writeString(folder.resolve("flag"), "flag");
        Path inVariable = Files.writeString(folder.resolve("variable"), "variable");
        Map<String, String> environment = Map.of("TICKETING_CLIENT_TOKEN_FILE", inVariable.toString());
        ServerFlags flags = ServerFlags.NONE.with(CLIENT_TOKEN_FILE, inFlag.toString());

        assertThat(valid(read("client-token-file: none", environment, ServerFlags.NONE))
                        .clientToken())
                .isEqualTo(ClientToken.of("variable"));
        assertThat(valid(read("", environment, flags)).clientToken()).isEqualTo(ClientToken.of("flag"));
    }

    @Test
    void aTokenThatIsGivenTwiceIsRefusedWithBothPlaces() throws IOException {
        Files.writeString(folder.resolve("client"), "the-secret-in-a-file");
        Map<String, String> environment = Map.of("TICKETING_CLIENT_TOKEN", "the-secret-in-a-variable");

        assertThat(problems(read("debug: 0\nclient-token-file: client", environment, ServerFlags.NONE)))
                .singleElement()
                .asString()
                .contains("server.yaml:2: ", "twice", "TICKETING_CLIENT_TOKEN")
                .doesNotContain("secret");
    }

    @Test
    void aTokenFileThatCannotBeReadIsTheOnlyProblemOfItsListener() {
        assertThat(problems(read("listen: 0.3=0.0.0.0:1\nclient-token-file: none")))
                .singleElement()
                .asString()
                .contains("server.yaml:2: ", "none does not exist");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test needs POSIX file permissions.")
    void aTokenFileThatEveryUserCanReadIsAWarning() throws IOException {
        Path file = Files.writeString(folder.resolve("client"), "secret");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        ConfigOutcome outcome = read("client-token-file: client");
        assertThat(((ConfigOutcome.Valid) outcome).warnings())
                .singleElement()
                .asString()
                .contains("server.yaml:1: ", "chmod 600 " + file)
                .doesNotContain("secret");
    }

    @Test
    void theIdentityFingerprintIsKeptForAClusterAndCheckedNow() {
        String variable = "TICKETING_IDENTITY_FINGERPRINT";
        String digits = "0123456789abcdef".repeat(4);

        assertThat(valid(read("", Map.of(variable, digits), ServerFlags.NONE))
                        .settings()
                        .find(IDENTITY))
                .contains(IdentityFingerprint.parse(digits));
        assertThat(valid(read("", Map.of(), ServerFlags.NONE)).settings().find(IDENTITY))
                .isEmpty();
        assertThat(problems(read("", Map.of(variable, digits.toUpperCase(Locale.ROOT)), ServerFlags.NONE)))
                .singleElement()
                .asString()
                .startsWith(variable + ": ");
    }

    @Test
    void waitZeroForEverIsAnOptionOf03ListenersOnly() {
        assertThat(valid(read("", Map.of(), listening("0.3=127.0.0.1:6000,wait-zero=forever")))
                        .listeners())
                .containsExactly(new Listener(
                        WireVersion.V0_3,
                        new HostPort("127.0.0.1", 6000),
                        new Listener.Options(Listener.WaitZero.FOREVER, Listener.Retry.SPECIFICATION)));
        assertThat(problems(read("", Map.of(), listening("0.4=127.0.0.1:6000,wait-zero=forever"))))
                .singleElement()
                .asString()
                .contains("Only a 0.3 listener");
        assertThat(problems(read("", Map.of(), listening("0.3=127.0.0.1:6000,wait-zero=never"))))
                .singleElement()
                .asString()
                .contains("\"forever\" or \"specification\"");
    }

    @Test
    void listenersOfBothWiresCanBeCombined() {
        ServerFlags flags = ServerFlags.NONE.with(LISTEN, List.of("0.3=127.0.0.1:6000", "0.4=127.0.0.1:6001"));

        assertThat(valid(read("", Map.of(), flags)).listeners())
                .containsExactly(
                        v03("127.0.0.1", 6000), new Listener(WireVersion.V0_4, new HostPort("127.0.0.1", 6001)));
    }

    @Test
    void aTokenThatClientsOfWire04RefuseIsReportedForTheirListenerOnly() {
        Map<String, String> shortToken = Map.of("TICKETING_CLIENT_TOKEN", "fifteen-bytes-x");

        assertThat(problems(read("", shortToken, listening("0.4=127.0.0.1:6001"))))
                .singleElement()
                .asString()
                .contains("16 bytes");
        assertThat(valid(read("", shortToken, listening("0.3=127.0.0.1:6001")))
                        .clientToken()
                        .isNone())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:5325", "on", "127.0.0.1:x"})
    void anObserverPortThatCannotBeServedIsReported(String value) {
        ServerFlags flags = ServerFlags.NONE.with(OBSERVER, value);

        assertThat(problems(read("", Map.of(), flags)))
                .singleElement()
                .asString()
                .startsWith("--observer: ");
    }

    private static Listener v03(String host, int port) {
        return new Listener(WireVersion.V0_3, new HostPort(host, port));
    }

    private static ServerFlags listening(String value) {
        return ServerFlags.NONE.with(LISTEN, List.of(value));
    }

    private ConfigOutcome read(String yaml) {
        return read(yaml, Map.of(), ServerFlags.NONE);
    }

    private ConfigOutcome read(String yaml, Map<String, String> environment, ServerFlags flags) {
        try {
            Path file = Files.writeString(folder.resolve("server.yaml"), yaml);
            return ServerConfigReader.read(Optional.of(file), environment, flags);
        } catch (IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }

    private static ServerConfig valid(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config();
    }

    private static List<String> problems(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Invalid.class);
        return ((ConfigOutcome.Invalid) outcome)
                .problems().stream().map(ConfigProblem::toString).toList();
    }
}
