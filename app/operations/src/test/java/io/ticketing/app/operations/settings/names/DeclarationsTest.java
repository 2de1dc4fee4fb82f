package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclarationsTest {
    @TempDir
    private Path folder;

    private NamesFile.Content read(String ending, String lines) throws IOException {
        return new NamesFile(Files.writeString(folder.resolve("names." + ending), lines.replace('~', '\n'))).read();
    }

    private static String declared(NamesFile.Content content, String key) {
        NameRow row =
                NameRow.declaring(key, new NameTable(content.rows()).declared().of(Key.of(key)));
        return (NameField.USE.of(row) + " " + NameField.LONGEST_HOLD.of(row)).strip();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csv  | pattern,use~leader,leader | leader | leader | leaderboard:7
            csv  | Key,Use~leader,Leader election | leader | leader | leaderboard:7
            csv  | key,service,use~leader,cron,LEADER | leader | leader | leaderboard:7
            csv  | prefix,use~seen:,Markers | seen:a:b | marker | seen
            csv  | prefix,use~cron*,cron job | cronA | job | cro
            csv  | prefix,use~user:*:profile,mutex | user:7:profile | mutex | user:7:cart
            csv  | Muster;Verwendung;Längste Haltezeit~a;Job;1,5 Std | a | job 90 min | ab
            csv  | Muster;Haltezeit (in Std.)~a;2 | a | 2 h | ab
            csv  | pattern,use~`a:*`,job | a:1 | job | ab
            csv  | pattern,Max hold (min)~a,10 | a | 10 min | ab
            csv  | prefix,service,pattern,use~a:,shop,a:*:seen,marker | a:1:seen | marker | a:1
            yaml | - pattern: [a, b]~  longest_hold: 90 | b | 90 s | ab
            yaml | - pattern: "*:lock"~  use: mutex | 7:lock | mutex | 7:locks
            yaml | - prefix: "seen:"~  use: cool-down | seen:1 | marker | see
            yaml | leader:~  use: leader | leader | leader | leaderboard:7
            yaml | a:~  use: job~"report:*":~  longest-hold: 20 min~  notes: slow | report:7 | 20 min | reports
            yaml | report:*:export:~  use: job | report:7:export | job | report:7
            yaml | keys:~  "seen:":~    use: marker | seen:a:b | marker | keys
            yaml | - cron: {use: job, service: shop, team: Sales} | cron | job | shop
            yaml | a: &nightly {use: job}~b: *nightly | b | job | ab
            yaml | pattern: a~use: job | a | job | ab
            """)
    void aDeclarationCoversItsKeysAndNoOthers(String ending, String lines, String key, String expected, String other)
            throws IOException {
        NamesFile.Content content = read(ending, lines);
        assertThat(content.warnings()).isEmpty();
        assertThat(declared(content, key)).isEqualTo(expected);
        assertThat(declared(content, other)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader,,leader, | apply to all keys that begin with it
            ,b,leeder, | is not a use
            ,b,,0 s | is not a duration
            ,b,,1.200 | is not a duration
            ,order:{orderId},job, | is matched literally
            ,,job,1 s | needs keys
            b:,b,job, | has no effect
            ,a,marker, | is declared both
            """)
    void aDoubtfulRowGetsAWarningAndCostsNoOtherRow(String row, String warning) throws IOException {
        NamesFile.Content content = read("csv", "prefix,pattern,use,longest-hold~,a,job,~" + row);
        assertThat(content.warnings()).singleElement().asString().contains("Line 3", warning);
        assertThat(declared(content, "a")).isEqualTo("job");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            use: leader | "use" belongs to no entry
            b:~  use: leader~  notes: [] | no nested values
            b:~  use: leeder | is not a use
            b:~  use: leader~  team: Sales | needs keys
            b c:~  use: leader | b c
            "order:<id>":~  use: mutex | is matched literally
            """)
    void aMistakeInAMapOfKeysIsNamedAndCostsNoOtherKey(String lines, String warning) throws IOException {
        NamesFile.Content content = read("yaml", "a:~  use: job~" + lines);
        assertThat(content.warnings()).singleElement().asString().contains(warning);
        assertThat(declared(content, "a")).isEqualTo("job");
    }

    @Test
    void eachValueComesFromTheMostSpecificRowThatHasIt() throws IOException {
        NamesFile.Content content =
                read("csv", "prefix,pattern,use,hold~a:,,mutex,1s~,a:*:x,job,~,a:1:x,,2s~a:long:,,marker,");
        assertThat(Stream.of("a:2", "a:2:x", "a:1:x", "a:long:x").map(key -> declared(content, key)))
                .containsExactly("mutex 1 s", "job 1 s", "job 2 s", "marker 1 s");
        assertThat(new NameTable(content.rows()).declared())
                .isEqualTo(new NameTable(content.rows().reversed()).declared())
                .isNotEqualTo(DeclaredKeys.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csv  | prefix,service,use~a:,shop,Guards the cart~b:,,job
            yaml | - {prefix: "a:", service: shop, use: {why: carts}}~- {prefix: "b:", service: shop, use: stock}
            """)
    void aColumnOfFreeTextDeclaresNothingAndIsNotOverwritten(String ending, String lines) throws IOException {
        NamesFile.Content content = read(ending, lines);
        Service shop = new Service("shop", "", "", "");
        assertThat(content.rows()).containsExactly(new NameRow("a:", "", shop), new NameRow("b:", "", shop));
        assertThat(content.warnings()).first().asString().contains("free text");
        assertThat(content.isRewritable()).isFalse();
    }

    @Test
    void aPatternHasOnlyTheServiceThatItsOwnRowNames() throws IOException {
        NameTable table = new NameTable(
                read("csv", "service,pattern,use~shop,a:*,job~,b:*,job").rows());
        assertThat(Stream.of("a:1", "b:1").map(Key::of).map(table::key)).containsExactly("a:1 (shop)", "b:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"names.csv", "names.yaml"})
    void declarationsAreReadBackAsTheyWereWritten(String name) {
        Expectation both = new Expectation(Optional.of(KeyUse.JOB), Optional.of(Duration.ofMillis(1_500)));
        List<NameRow> rows = new ArrayList<>(List.of(
                new NameRow("a:", "::1", new Service("shop", "", "", ""), "", both),
                new NameRow("cron", "", Service.NONE, "", both)));
        Stream.of("*:x", "a,b;", "n/a", "-", "#a", "=1", "a\tb\\", "“a”", "\"a", "'a'", "null", "use", "key")
                .forEach(pattern -> rows.add(NameRow.declaring(pattern, both)));
        NamesFile file = new NamesFile(folder.resolve(name));
        file.write(rows);
        assertThat(file.read()).isEqualTo(new NamesFile.Content(rows, List.of(), true));
    }
}
