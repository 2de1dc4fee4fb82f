package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what readers make of the table that a monitor shares. */
class SharedNamesTest {
    private static final Service BILLING = new Service("billing", "Payments", "#pay or Ida", "https://wiki.example/b");
    private static final NameRow LEADER = NameRow.declaring("scheduler", Expectation.of(KeyUse.LEADER));
    private static final NameTable MONITORS = new NameTable(List.of(
            new NameRow("pay,ment", "10.0.3.0/24", BILLING, "", Expectation.ofHold(Duration.ofMillis(90_500))),
            LEADER));

    private final List<String> warnings = new ArrayList<>();

    private static Journal journalWith(NamesEntry names) {
        return Journal.of(
                new ClockMapping(0, 1),
                List.of(JournalEntry.newBuilder()
                        .setId(SharedNames.ID)
                        .setNames(names)
                        .build()));
    }

    private NameLookup reader(NamesEntry entry, boolean isComplete, NameRow... own) {
        return new ReadersNames(new OwnNames(new NameTable(List.of(own)), isComplete), warnings::add)
                .follow(journalWith(entry))
                .follow(journalWith(entry));
    }

    private NameLookup readerWithRows(NameRow... own) {
        return reader(
                SharedNames.pack(MONITORS, Judge.newBuilder().setId("judge").build()), false, own);
    }

    private static NamesEntry zipped(String yaml) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(yaml.getBytes(StandardCharsets.UTF_8));
        }
        return NamesEntry.newBuilder().setYamlGzip(bytes.toByteString()).build();
    }

    @Test
    void aReaderWithoutRowsGetsEveryRowAndHasNoDeclarationsOfItsOwn() {
        NameLookup names = readerWithRows();

        assertThat(names.table().rows()).isEqualTo(MONITORS.rows());
        assertThat(names.declared().of(Key.of("scheduler"))).isEqualTo(LEADER.expectation());
        assertThat(names.declared().digest()).isEmpty();
        assertThat(names.table()).as("parsed once").isSameAs(readerWithRows().table());
    }

    @Test
    void aFewRowsLieOverTheSharedTable() {
        NameLookup names = readerWithRows(
                new NameRow("", "10.0.3.0/24", new Service("mine", "", "", "")),
                NameRow.declaring("scheduler", Expectation.of(KeyUse.JOB)));

        assertThat(names.clientName("10.0.3.7:1")).contains("mine");
        assertThat(names.ofKey("pay,ment:1")).contains(BILLING);
        assertThat(names.declared().of(Key.of("scheduler")).use()).contains(KeyUse.JOB);
        assertThat(names.declared().digest())
                .isNotEmpty()
                .isNotEqualTo(MONITORS.declared().digest());
    }

    @Test
    void aNameOrAnAnswerThatTheMonitorHasTooIsNoDeclarationOfOnesOwn() {
        assertThat(readerWithRows(new NameRow("cart:", "", BILLING), LEADER)
                        .declared()
                        .digest())
                .isEmpty();
    }

    @Test
    void aChosenTableReplacesTheSharedOne() {
        NameRow own = new NameRow("cart:", "", BILLING);

        assertThat(reader(
                                SharedNames.pack(
                                        MONITORS,
                                        Judge.newBuilder().setId("judge").build()),
                                true,
                                own)
                        .table()
                        .rows())
                .containsExactly(own);
    }

    @Test
    void theTableOfASavedIncidentTakesThePlaceOfTheMonitors() {
        NameTable sent = new NameTable(List.of(new NameRow("cart:", "", BILLING)));

        assertThat(OwnNames.NONE.over(MONITORS, sent)).isSameAs(sent);
    }

    @Test
    void aBrokenEntryIsIgnoredWithOneWarning() throws IOException {
        List<NamesEntry> broken = List.of(
                NamesEntry.newBuilder()
                        .setYamlGzip(ByteString.copyFromUtf8("no gzip"))
                        .build(),
                zipped("- service: [unclosed"),
                zipped("- {service: a, prefix: b}\n" + " ".repeat(3 << 20)));

        assertThat(broken)
                .allMatch(entry -> reader(entry, false, LEADER).table().rows().equals(List.of(LEADER)));
        assertThat(warnings).hasSize(3).allMatch(warning -> warning.contains("cannot be read, and is ignored"));
    }

    @Test
    void aSharedRowCanNeitherControlATerminalNorOpenAFile() throws IOException {
        NamesEntry entry = zipped("""
                - {service: "a\\e[2J", prefix: b, contact: "c\\n\\u202ed", runbook: "file:///tmp/run.sh"}
                """);

        Service service = reader(entry, false).ofKey("b").orElseThrow();

        assertThat(service.summary()).isEqualTo("a [2J · c d");
        assertThat(service.runbookLink()).isEmpty();
    }

    @Test
    void aTableThatDoesNotFitIsExplainedToReadersAndToItsMonitor() {
        Random random = new Random(1);
        NameTable noise = new NameTable(IntStream.range(0, 400)
                .mapToObj(row -> new NameRow(
                        "key" + row, "", new Service("s", "", new BigInteger(6_400, random).toString(36), "")))
                .toList());

        NamesEntry entry =
                SharedNames.pack(noise, Judge.newBuilder().setId("judge").build());

        assertThat(reader(entry, false).isEmpty()).isTrue();
        assertThat(warnings).singleElement().asString().contains("too large", "255 KiB");
        assertThat(SharedNames.whyUnshared(journalWith(entry), "judge")).isPresent();
        assertThat(SharedNames.whyUnshared(journalWith(entry), "standby")).isEmpty();
    }

    @Test
    @Tag("long")
    void aTableWithTheMostRowsFits() {
        Random random = new Random(1);
        NameTable most = new NameTable(IntStream.range(0, NamesCollector.MAX_ROWS)
                .mapToObj(row -> {
                    String name = "service-" + new BigInteger(40, random).toString(36);
                    String team = "team-" + random.nextInt(300);
                    return new NameRow(
                            name + ":",
                            "10." + row / 256 + "." + row % 256 + ".0/24",
                            new Service(
                                    name, team, "#" + team + "-oncall", "https://wiki.example.org/runbooks/" + name));
                })
                .toList());

        assertThat(SharedNames.of(SharedNames.pack(
                                most, Judge.newBuilder().setId("judge").build()))
                        .table()
                        .rows())
                .isEqualTo(most.rows());
    }
}
