package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NameLookupTest {
    private final List<Runnable> lookups = new ArrayList<>();
    private long now;
    private final ServerNames names = new ServerNames(new ReverseDnsCache(
            address -> address.getHostAddress().endsWith(".7") ? "web7.example" : address.getHostAddress(),
            lookups::add,
            () -> now));

    private static NameRow row(String prefix, String addresses, String service) {
        return new NameRow(prefix, addresses, new Service(service, "Money", "@anna", "https://wiki.example/a"));
    }

    @Test
    void builtInNamesApplyUntilTheUserChoosesATable() {
        names.useBuiltIn(new NameTable(List.of(row("", "127.0.1.0/24", "demo"))));
        assertThat(names.clientName("127.0.1.5:1")).contains("demo");
        names.use(new OwnNames(new NameTable(List.of(row("pay", "", "own"))), true));
        assertThat(names.clientName("127.0.1.5:1")).isEmpty();
    }

    @Test
    void theLongestPrefixAndTheNarrowestRangeWin() {
        names.use(new OwnNames(
                new NameTable(List.of(row("pay", "10.0.0.0/8", "wide"), row("pay:eu", "10.0.3.0/24", "narrow"))),
                true));
        assertThat(Stream.of("pay:eu:1", "pay:us", "pa").map(Key::of).map(names::key))
                .containsExactly("pay:eu:1 (narrow)", "pay:us (wide)", "pa");
        assertThat(Stream.of("10.0.3.7:1", "10.0.4.7:1", "11.0.3.7:1", "").map(names::client))
                .containsExactly("narrow (10.0.3.7:1)", "wide (10.0.4.7:1)", "11.0.3.7:1", "");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.3.7, 10.0.3.7:80, 10.0.3.70:80",
        "10.0.3.9/30, 10.0.3.8, 10.0.3.12",
        "10.0.*.*, 10.0.255.255:1, 10.1.0.0:1",
        "10.0.3.10 - 10.0.3.19, 10.0.3.19:1, 10.0.3.20:1",
        "fe80::/64, [fe80::1%eth9]:80, [fe81::1]:80",
        "::1, 0:0:0:0:0:0:0:1:4000, 0.0.0.1:4000"
    })
    void aRangeMatchesOnlyAddressesWithinItsBounds(String range, String inside, String outside) {
        names.use(new OwnNames(new NameTable(List.of(row("", range, "billing"))), true));
        assertThat(names.ofAddress(inside)).isPresent();
        assertThat(names.ofAddress(outside)).isEmpty();
    }

    @Test
    void reverseLookupsAreOptInAsynchronousAndCached() {
        assertThat(names.hostName("10.0.3.7:1")).isEmpty();
        assertThat(lookups).isEmpty();
        names.allowLookup(true);
        assertThat(Stream.of("10.0.3.7:1", "10.0.3.7:2", "10.0.3.8:1").map(names::hostName))
                .containsOnly(Optional.empty());
        lookups.forEach(Runnable::run);
        assertThat(names.client("10.0.3.7:3")).isEqualTo("web7.example (10.0.3.7:3)");
        assertThat(names.client("10.0.3.8:3")).isEqualTo("10.0.3.8:3");
        assertThat(lookups).hasSize(2);
        now += ReverseDnsCache.KEPT_NANOS;
        assertThat(names.hostName("10.0.3.7:1")).contains("web7.example");
        assertThat(lookups).hasSize(3);
    }

    @Test
    void aNameServerThatHangsTakesOnlyAFewThreads() {
        names.allowLookup(true);
        IntStream.range(0, 200)
                .forEach(host -> assertThat(names.hostName("10.0.3." + host)).isEmpty());
        assertThat(lookups).hasSize(ReverseDnsCache.MAX_AT_ONCE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file:///runbook.txt",
                "javascript:void(0)",
                "smb://share.example/a",
                "//wiki.example",
                "https:a",
                ""
            })
    void onlyAWebPageIsALink(String runbook) {
        assertThat(new Service("billing", "", "", runbook).runbookLink()).isEmpty();
    }

    @Test
    void nameFieldsAreAppendedToTheFieldsOfAnExport() {
        Exportable keys = new Exportable.Table(
                "keys", () -> KeyColumns.ALL.sheet(List.of(Observed.held("pay:1", 7, 0)), new ClockMapping(0, 0)));
        Exportable named = NamedFields.addTo(List.of(keys), names).getFirst();
        String header = csv(keys).get(0).replace(",presence", "");
        String row = csv(keys).get(1).replace(",CONNECTED", "");
        assertThat(csv(named)).containsExactly(header + ",addressTokenName,presence", row + ",,CONNECTED");
        names.use(new OwnNames(new NameTable(List.of(row("pay:", "", "billing"), row("", "10.0.3.7", "shop"))), true));
        assertThat(csv(named))
                .containsExactly(
                        header
                                + ",keyService,keyTeam,keyContact,keyRunbook,addressService,addressTeam,addressContact,addressRunbook,addressHost,addressTokenName,presence",
                        row
                                + ",billing,Money,'@anna,https://wiki.example/a,shop,Money,'@anna,https://wiki.example/a,,,CONNECTED");
    }

    private static List<String> csv(Exportable table) {
        return ExportedText.csv(((Exportable.Table) table).now().get().sheet());
    }

    @Test
    void aDeclarationHidesNoBuiltInNameAndANameHidesNoBuiltInDeclaration() {
        names.useBuiltIn(new NameTable(
                List.of(row("", "127.0.1.0/24", "demo"), NameRow.declaring("a", Expectation.of(KeyUse.JOB)))));
        names.use(new OwnNames(new NameTable(List.of(NameRow.declaring("a", Expectation.of(KeyUse.LEADER)))), false));
        assertThat(names.clientName("127.0.1.5:1")).contains("demo");
        assertThat(names.declared().of(Key.of("a")).use()).contains(KeyUse.LEADER);
        names.use(new OwnNames(new NameTable(List.of(row("pay", "", "own"))), true));
        assertThat(names.declared().of(Key.of("a")).use()).contains(KeyUse.JOB);
    }
}
