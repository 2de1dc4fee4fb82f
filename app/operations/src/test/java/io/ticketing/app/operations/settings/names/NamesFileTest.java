package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamesFileTest {
    private static final NameRow BILLING =
            new NameRow("pay:", "10.0.3.0/24", new Service("007", "Geld, Köln", "#money", ""));

    @TempDir
    private Path folder;

    private NamesFile file(String ending, String text) throws IOException {
        return new NamesFile(Files.writeString(folder.resolve("names." + ending), text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prefix,addresses,service,team,contact\npay:,10.0.3.0/24,007,\"Geld, Köln\",#money",
                "\uFEFFsep=;\r\nOur services;;\r\n\r\nKontakt;Dienst;Team;Key prefix;IP range;\r\n#money; 007 ;Geld, Köln;pay:*;10.0.3.0/24;\r\n;;;;;\r\n",
                "KEY\tCIDR\tService\tTeam\tContact\tRunbook\tNote\n# on call\npay:\t10.0.3.0/24\t007\t\"Geld,\nKöln\"\t#money\tn/a\told\n"
            })
    void aTableIsReadAsSpreadsheetsSaveIt(String text) throws IOException {
        assertThat(file("CSV", text).read().rows()).containsExactly(BILLING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- service: 007\n  prefix: 'pay:'\n  addresses: 10.0.3.0/24\n  team: Geld, Köln\n  contact: #money\n  runbook:",
                "---\nnames: # ours\n\u00A0\u00A0- {Service: '007', keys: ['pay:'], cidr: 10.0.3.0/24, team: 'Geld, Köln', contact: '#money'}"
            })
    void yamlIsReadAsPeopleTypeIt(String text) throws IOException {
        assertThat(file("yml", text).read().rows()).containsExactly(BILLING);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "csv | a,b | Line 1: The headings are missing",
                "csv | key,service~~a,b,c | Line 3: There are more values",
                "csv | key,service~a,\"b | Line 2: A quoted value has no closing quote",
                "csv | key,service~a,\"o~ne\"~~b,\"two~c,\"three\" | Line 5: A quoted value has no closing quote",
                "csv | \"a\";\"b\"~\"Locks\" of the shop~key;service | Line 2: A quoted value has no closing quote",
                "csv | \"a\";\"b\" | Line 1: The headings are missing",
                "csv | key,service~a b,c | Line 2: \"a b\" is not a valid key prefix",
                "csv | ip,service~10.0.3,c | Line 2: \"10.0.3\" is not an IP address or range",
                "csv | ip,service~10.0.3.0/33,c | is not an IP address or range",
                "yaml | ~- service: c | Line 2: Give a service, and a key prefix",
                "yaml | - service: a~  prefix: pay: | Line 2: This is not valid YAML in column 14",
                "yaml | - key: a~  contact: @ida | needs straight quotes",
                "yaml | - service: \"a~  key: b~  team: c | quoted scalar that begins in line 1",
                "yaml | colour: red | Line 1: The heading",
                "yaml | - service: a~  service: b | is given twice",
                "yaml | - service: a~ key: b | Line 2: This is not valid YAML in column 2"
            })
    void aFileWithoutAnyUsableRowIsRefusedWithTheLine(String ending, String lines, String words) {
        assertThatThrownBy(() -> file(ending, lines.replace('~', '\n')).read()).hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"new/names.csv", "new/names.yaml"})
    void writtenRowsAreReadBackAndCanBeChanged(String name) {
        NameRow odd = new NameRow(
                "=a:,b;=*<c\\,", "::1", new Service("null", "\"A\" #1", "+49 30 1", "https://wiki.example/a#b"));
        NamesFile file = new NamesFile(folder.resolve(name));
        file.change(_ -> List.of(BILLING, odd));
        file.change(List::reversed);
        assertThat(file.read().rows()).containsExactly(odd, BILLING);
        assertThat(file.read().warnings()).isEmpty();
        file.change(_ -> List.of());
        assertThat(file.read()).isEqualTo(NamesFile.Content.EMPTY);
    }

    @Test
    void aTildeIsWrittenAsText() {
        NameRow tilde = new NameRow("~", "", new Service("~", "", "", ""));
        NamesFile file = new NamesFile(folder.resolve("names.yaml"));

        file.change(_ -> List.of(tilde));

        assertThat(file.read().rows()).containsExactly(tilde);
    }

    @Test
    void aChangeMayRemoveOneOfSeveralConflictsButNotAddOne() throws IOException {
        NamesFile file = file("csv", "key,service\na,one\na,two\nb,one\nb,two");
        file.change(rows -> rows.subList(0, 3));
        assertThat(file.read().warnings()).hasSize(1);
        NameRow rival = new NameRow("b", "", new Service("three", "", "", ""));
        assertThatThrownBy(() -> file.change(
                        rows -> Stream.concat(rows.stream(), Stream.of(rival)).toList()))
                .hasMessageContaining("\"b\" belongs both to one and to three");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- {key: a, service: b} # ask Anna",
                "- {key: a, service: b, note: c}",
                "# Ask Anna\n- {key: a, service: b}",
                "- {key: a, service: b}\n- {key: c}"
            })
    void aFileWithMoreThanItsRowsIsNotOverwritten(String text) throws IOException {
        NamesFile file = file("yaml", text);
        assertThatThrownBy(() -> file.change(_ -> List.of())).hasMessageContaining("would lose");
        assertThat(file.path()).hasContent(text);
    }
}
