package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.WireVersion;
import io.ticketing.shell.Shell;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseHintTest {
    private static List<String> commands(FindingKind kind, String... keys) {
        return commands(kind, 1, List.of(keys));
    }

    /** The keys have the tokens from 7 on, and take turns at the connections of one client. */
    private static List<String> commands(FindingKind kind, int connections, List<String> keys) {
        return commands(Shell.POSIX, kind, connections, keys);
    }

    private static List<String> commands(Shell shell, FindingKind kind, int connections, List<String> keys) {
        List<ReportedKey> held = IntStream.range(0, keys.size())
                .mapToObj(n -> Observed.heldBy(
                        keys.get(n), 7 + n, "10.0.3.7:400" + n % connections, (1L << 32) + n, 0, WireVersion.V0_3))
                .toList();
        Finding finding = new Finding(
                1,
                kind,
                Severity.WARNING,
                "",
                List.of(),
                new LinkedHashSet<>(),
                Optional.empty(),
                0,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(),
                Cost.NONE,
                0,
                List.of(),
                new FindingMessage("", List.of()),
                new NextStep.Release(held, List.of(), kind == FindingKind.DEAD_HOLDER),
                new LinkedHashMap<>(),
                Optional.empty());
        return new ReleaseHint(shell, List.of("--profile", "prod eu")).commands(finding);
    }

    @Test
    void oneCommandReleasesAllKeysOfADeadHolder() {
        assertThat(commands(FindingKind.DEAD_HOLDER, "a", "b"))
                .containsExactly("ticketing force-release a --same-client --token 7 --profile 'prod eu'");
    }

    @Test
    void aLivingHolderKeepsTheKeysThatTheFindingDoesNotName() {
        assertThat(commands(FindingKind.HANGING_HOLDER, "a", "b"))
                .containsExactly("ticketing force-release --fencing-tokens 7,8 --profile 'prod eu'");
    }

    @Test
    void aDeadHolderWithManyKeysOnTwoConnectionsGetsOneShortCommand() {
        List<String> keys = IntStream.range(0, 500).mapToObj(n -> "k" + n).toList();

        assertThat(commands(FindingKind.DEAD_HOLDER, 2, keys))
                .containsExactly(
                        "ticketing force-release k0 --same-client --probable --gone --token 7 --profile 'prod eu'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', quoteCharacter = '§', textBlock = """
            x&calc& x\\u{26}calc\\u{26}
            %PATH%!a! \\u{25}PATH\\u{25}\\u{21}a\\u{21}
            $(a)`"^|<>*? \\u{24}(a)\\u{60}\\u{22}\\u{5E}\\u{7C}\\u{3C}\\u{3E}\\u{2A}\\u{3F}
            “a”’ \\u{201C}a\\u{201D}\\u{2019}
            C:\\ C:\\u{5C}
            -a.b \\u{2D}a.b
            """)
    void onWindowsAKeyIsEscapedWhereQuotesDoNotProtectIt(String key, String escaped) {
        assertThat(commands(Shell.WINDOWS, FindingKind.HANGING_HOLDER, 1, List.of(key)))
                .containsExactly(
                        "ticketing force-release \"" + escaped + "\" --token 7 --escaped --profile \"prod eu\"");
        assertThat(KeyText.unescaped(escaped)).contains(key);
    }

    @Test
    void onWindowsNoLineIsTooLongForTheShell() {
        List<String> keys = IntStream.range(0, 3_000).mapToObj(n -> "k" + n).toList();

        assertThat(commands(Shell.WINDOWS, FindingKind.HANGING_HOLDER, 1, keys))
                .hasSize(10)
                .allMatch(line -> line.length() < 8_191);
    }

    @Test
    void aKeyIsQuotedForTheShell() {
        assertThat(Stream.of("it's$(x)", "--yes", "a\\b")
                        .flatMap(key -> commands(FindingKind.HANGING_HOLDER, key).stream()))
                .containsExactly(
                        "ticketing force-release 'it'\\''s$(x)' --token 7 --profile 'prod eu'",
                        "ticketing force-release --token 7 --profile 'prod eu' -- --yes",
                        "ticketing force-release 'a'\\\\'\\b' --token 7 --escaped --profile 'prod eu'");
    }
}
