package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that hand-written files that map keys and addresses to services are either read or cause a warning with the
 * line number. In the test cases, ~ is a line break.
 */
class HandWrittenNamesTest {
    @TempDir
    private Path folder;

    private NamesFile.Content read(String ending, String lines) throws IOException {
        return new NamesFile(Files.writeString(folder.resolve("names." + ending), lines.replace('~', '\n'))).read();
    }

    private static String summary(NamesFile.Content content) {
        return content.rows().stream()
                .map(row -> row.prefix() + row.addresses() + "=" + row.service().summary())
                .collect(Collectors.joining(" + "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pay:,bill:",
                "pay:;bill:;",
                "pay:*,bill:.*",
                "pay: bill:",
                "pay:, bill:",
                "“pay:”, “bill:”",
                "‘pay:’,‘bill:’",
                "„pay:, bill:“",
                "\"pay:\", \"bill:\"",
                "[\"pay:\",\"bill:\"]",
                "[pay:, bill:]",
                "[“pay:”, “bill:”]"
            })
    void aListOfPrefixesIsReadInEveryFormat(String list) throws IOException {
        assertThat(NameRow.read(Map.of(NameField.PREFIX, list, NameField.SERVICE, "s")))
                .extracting(NameRow::prefix)
                .containsExactly("pay:", "bill:");
        for (NamesFile.Content content : List.of(
                read("csv", "prefix,service~\"" + list.replace("\"", "\"\"") + "\",s"),
                read("yaml", "- prefix: " + (list.startsWith("[") ? list : "'" + list + "'") + "~  service: s"))) {
            assertThat(summary(content)).isEqualTo("pay:=s + bill:=s");
            assertThat(content.warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            csv ¦ prefix,service~a:,one~service,prefix~two,b: ¦ a:=one + b:=two
            csv ¦ prefix;service~a:;one~~Team;Dienst;Präfix~T;two;b: ¦ a:=one + b:=two · T
            csv ¦ prefix,addresses,service~keys:,,service~key,,service ¦ keys:=service + key=service
            csv ¦ prefix,service,team~key1,service1,team1~b,service,Team 2 ¦ key1=service1 · team1 + b=service · Team 2
            csv ¦ Lock prefix,Application,Contacts (chat),Notes~a:,one,Ida,old ¦ a:=one · Ida
            csv ¦ Prefix 1,Prefix 2,Service~a,b,one ¦ a=one + b=one
            csv ¦ prefix,service,team,contact~“a:”,„one“, "Shop, EU" ¦ a:=one · Shop, EU
            csv ¦ The "locks"~prefix,service~a:,All "one" ¦ a:=All "one"
            csv ¦ "Locks";"of the shop"~"prefix";"service"~"a:";"one" ¦ a:=one
            csv ¦ "Key~prefix",service~a:,one ¦ a:=one
            txt ¦ | prefix | service |~|---|:--|~| a: | one | ¦ a:=one
            csv ¦ ip,service~10.0.0.1 10.0.0.2,one ¦ 10.0.0.1=one + 10.0.0.2=one
            csv ¦ prefix;service~a\\,b;one ¦ a,b=one
            yml ¦ - service: one~  prefix:~    - a:~    - invoice:~  team: T ¦ a:=one · T + invoice:=one · T
            yml ¦ - service: one~  addresses:~  - fe80:: ¦ fe80::=one
            yml ¦ services:~- service: one~  Lock prefix: "a:"~  Contacts: Ida ¦ a:=one · Ida
            yml ¦ shop:~- {service: one, key: a}~bank:~- {service: two, key: b} ¦ a=one + b=two
            yml ¦ one:~  prefix: "a:"~two:~  prefix: [b:] ¦ a:=one + b:=two
            yml ¦ - {service: one, key: a} #first~- service: two~  key: b #old ¦ a=one + b=two
            yml ¦ - one:~    prefix: a ¦ a=one
            yml ¦ names: #our own~- #the first~  service: one~  prefix: #two of them~  - a~  - b ¦ a=one + b=one
            yml ¦ - {service: one, key: a, team: &t T}~- service: two~  key: "b:"~  team: *t ¦ a=one · T + b:=two · T
            """)
    void commonLayoutsAreReadWithoutWarnings(String ending, String lines, String rows) throws IOException {
        NamesFile.Content content = read(ending, lines);
        assertThat(summary(content)).isEqualTo(rows);
        assertThat(content.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            §#desk or Ida§ ¦ #desk or Ida
            Ida or #desk ¦ Ida or #desk
            §#desk, #büro # since May§ ¦ #desk, #büro
            Ida # since May ¦ Ida
            🔔 Ida or #desk ¦ 🔔 Ida or #desk
            Ida~  #team: old ¦ Ida
            “#desk or Ida” ¦ #desk or Ida
            "Ida" #old ¦ Ida
            "Ida \\"I\\" Berg" ¦ Ida "I" Berg
            'Ida''s #desk' # since May ¦ Ida's #desk
            ~    - #desk~    - "@ida" ¦ #desk, @ida
            ~    chat: #desk~    phone: 110 ¦ chat: #desk, phone: 110
            """)
    void aContactInYamlIsReadWhole(String written, String contact) throws IOException {
        NamesFile.Content content = read("yaml", "- service: s~  contact: " + written + "~  prefix: 'a:'");
        assertThat(summary(content)).isEqualTo("a:=s · " + contact);
        assertThat(content.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            csv ¦ prefix;service~a,b;one ¦ a,b=one ¦ Line 2: "a,b" counts as one prefix
            csv ¦ prefix,service~a:*:b,one ¦ a:*:b=one ¦ Line 2: "a:*:b" is matched literally
            csv ¦ Title~prefix,service,Floor~a:,one,3~b:,two,4 ¦ a:=one + b:=two ¦ Line 2: The heading "Floor" is unknown
            csv ¦ Application,prefix,service~x,a:,one ¦ a:=one ¦ Line 1: The values under "Application"
            csv ¦ prefix,,service~a:,x,one ¦ a:=one ¦ Line 2: Column 2 has no heading
            csv ¦ z:,zero~prefix,service~a:,one ¦ a:=one ¦ Line 1: This row is above
            csv ¦ prefix,service~a:,one~Payments,~b:,two ¦ a:=one + b:=two ¦ Line 3: "Payments" is the only value
            csv ¦ prefix,ip,service~Shop,Shop,Shop~b:,,two ¦ b:=two ¦ Line 2: "Shop" is the only value
            csv ¦ service,prefix,team~one,a:,T~,b:, ¦ a:=one · T + b:=one · T ¦ Line 3: The service is empty
            csv ¦ service,prefix,team~one,a:,T~,b:,U ¦ a:=one · T ¦ Line 3: Give a service
            csv ¦ service,prefix~one,a:~~,b: ¦ a:=one ¦ Line 4: Give a service
            csv ¦ prefix,service~a:,one~Team,Contact~Shop,Ida ¦ a:=one ¦ Line 3: These headings lack
            csv ¦ prefix,service,team~a:,b:,one ¦ a:=b: · one ¦ Line 2: The service "b:" looks like a prefix
            csv ¦ prefix,service,team~a:,“Shop, EU”~b:,two ¦ b:=two ¦ Line 2: Typographic quotes
            csv ¦ prefix;service~a:;one~service,prefix ¦ a:=one ¦ Line 3: "service,prefix" is the only value
            csv ¦ prefix,service~a:,"o~ne"~b:,two,x~c:,three ¦ a:=o ne + c:=three ¦ Line 4: There are more values
            csv ¦ prefix,ip,service~a:,10.0.3,one ¦ a:=one ¦ Line 2: "10.0.3" is not an IP address or range
            csv ¦ prefix,service,runbook~a:,one,billing.md ¦ a:=one ¦ Line 2: The runbook "billing.md"
            csv ¦ ip,service~10.0.3.*,one~10.0.3.0/24,two ¦ 10.0.3.*=one + 10.0.3.0/24=two ¦ Line 3: "10.0.3.0/24" belongs both
            yml ¦ - service: one~  key: a~  floor: 3 ¦ a=one ¦ Line 3: The heading "floor"
            yml ¦ - service: one~  key: a~  team: Shop #2 ¦ a=one · Shop ¦ Line 3: "#2" is read as a comment
            yml ¦ - {service: one, key: a}~- service: two~  key: b~  ip: x ¦ a=one + b=two ¦ Line 4: "x" is not an IP address or range
            yml ¦ - {service: one, key: a}~- invoice: ¦ a=one ¦ Line 2: The heading "invoice"
            yml ¦ - service: one~  key: a~  team: #2 ¦ a=one ¦ Line 3: "#2" is read as a comment
            yml ¦ - service: one~  key:~  - a~  - #b ¦ a=one ¦ Line 4: "#b" is read as a comment
            yml ¦ - service: one~  key: a~  service: two~- {service: three, key: c} ¦ c=three ¦ Line 3: "service" is given twice
            yml ¦ - service: one~  key: a~- Last changed in May ¦ a=one ¦ Line 3: This is not a YAML
            """)
    void aSuspiciousLineGetsAWarningAndOtherRowsAreKept(String ending, String lines, String rows, String warning)
            throws IOException {
        NamesFile.Content content = read(ending, lines);
        assertThat(summary(content)).isEqualTo(rows);
        assertThat(content.warnings()).singleElement().asString().startsWith(warning);
    }

    @Test
    void aRunbookWithoutASchemeBecomesALinkButAFileUrlDoesNot() throws IOException {
        assertThat(read("csv", "key,service,runbook~a,one,wiki.example.org/a~b,two,file:///b")
                        .rows())
                .extracting(
                        row -> row.service().runbookLink().map(Object::toString).orElse("none"))
                .containsExactly("https://wiki.example.org/a", "none");
    }

    @Test
    void windows1252IsRefusedWithTheLineAndTheFormatToChoose() throws IOException {
        Path path = Files.writeString(
                folder.resolve("names.csv"), "prefix;service\r\nb:;Köln\r\n", Charset.forName("windows-1252"));
        assertThatThrownBy(new NamesFile(path)::read).hasMessageContainingAll("line 2", "\"CSV UTF-8\"");
    }

    @Test
    void excelsUnicodeTextIsRead() throws IOException {
        Path path = Files.writeString(
                folder.resolve("names.txt"),
                "\uFEFFPräfix\tDienst\r\ngröße:\t\"Café, €\"\r\n",
                StandardCharsets.UTF_16LE);
        assertThat(summary(new NamesFile(path).read())).isEqualTo("größe:=Café, €");
    }

    @Test
    void aWorkbookIsRefusedWithAdviceToSaveItAsCsv() {
        assertThatThrownBy(() -> read("xlsx", "PK\3\4\24\0")).hasMessageContaining("save the sheet as \"CSV UTF-8\"");
    }

    @Test
    void warningsBeyondTheFirstTwentyAreCounted() throws IOException {
        List<Problem> warnings =
                read("csv", "key,service~a,one" + "~no key,two".repeat(50)).warnings();
        assertThat(warnings).hasSize(21).last().hasToString("30 more warnings are not shown.");
    }

    @Test
    void theFormRefusesWhatAFileWouldOnlyWarnOf() {
        assertThatThrownBy(() -> NameRow.read(Map.of(NameField.PREFIX, "a,b", NameField.SERVICE, "s")))
                .hasMessageContaining("counts as one prefix");
    }
}
