package io.ticketing.app.operations.analysis.incidents;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingCodec;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.IncidentMessages;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.BlamedClient;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what the record of an incident keeps, in memory and through the journal. */
class IncidentRecordsTest {
    private static final ClockMapping CLOCK = new ClockMapping(0, 1_800_000_000_000L);
    private static final Key KEY = Key.of("payment:settle");

    private final IncidentRecords records = new IncidentRecords();

    private static Finding finding(FindingKind kind, String host) {
        return finding(kind, host, SECOND);
    }

    private static Finding finding(FindingKind kind, String host, long sinceNanos) {
        FindingEntry entry = FindingEntry.newBuilder()
                .setKind(kind.id())
                .setSeverity("warning")
                .setSinceMillis(CLOCK.wallMillisAt(sinceNanos))
                .addClients(BlamedClient.newBuilder().setAddress(host + ":4000"))
                .build();
        return new FindingCodec(CLOCK).decode(entry, Map.of()).orElseThrow();
    }

    private static List<IncidentRecords.Seen> seen(Optional<Finding> cause, String holder, long failed) {
        Suffering harm =
                new Suffering(new Subject.OfKey(KEY), new Measure.Stopped(60 * SECOND), SECOND, 61 * SECOND, holder);
        Incident incident = new Incident(
                Optional.of(new KeyPattern("payment:*")),
                Optional.of(KEY),
                Optional.of(harm),
                true,
                List.of("10.0.0.9"),
                cause,
                List.of(),
                true,
                SECOND,
                61 * SECOND);
        return List.of(new IncidentRecords.Seen(incident, failed));
    }

    private static List<IncidentRecords.Seen> hang() {
        return seen(Optional.of(finding(FindingKind.HANGING_HOLDER, "10.0.0.1")), "10.0.0.1", 30);
    }

    private IncidentRecord only() {
        assertThat(records.all()).hasSize(1);
        return records.all().getFirst();
    }

    @Test
    void aWeakFindingAtTheEndReplacesNeitherTheCauseNorTheCulprit() {
        records.update(hang(), List.of(), 61 * SECOND);
        records.update(
                seen(Optional.of(finding(FindingKind.DEGRADED, "10.0.0.9")), "10.0.0.2", 35), List.of(), 71 * SECOND);
        records.update(seen(Optional.empty(), "10.0.0.3", 35), List.of(), 81 * SECOND);
        records.update(List.of(), List.of(), 400 * SECOND);

        assertThat(only().state()).isEqualTo(IncidentRecord.State.ENDED);
        assertThat(only().cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
        assertThat(only().culprits()).extracting(NamedHost::getHost).containsExactly("10.0.0.1");
        assertThat(only().failed()).isEqualTo(35);
    }

    @Test
    void aDeadHolderWhoseKeysEndOneByOneIsRecordedWithAllOfThem() {
        Finding whole = deadHolder("north", "south").endedAt(65 * SECOND, IncidentMessages.ENDED);
        records.update(seen(Optional.of(deadHolder("south")), "", 30), List.of(), 61 * SECOND);

        records.update(seen(Optional.empty(), "", 30), List.of(whole), 71 * SECOND);

        assertThat(only().cause().orElseThrow().keys()).containsExactly(Key.of("north"), Key.of("south"));
    }

    private static Finding deadHolder(String... keys) {
        FindingEntry entry = FindingEntry.newBuilder()
                .setKind(FindingKind.DEAD_HOLDER.id())
                .setSeverity("warning")
                .setSubject(keys[0])
                .setSinceMillis(CLOCK.wallMillisAt(SECOND))
                .addAllKeys(Stream.of(keys).map(ByteString::copyFromUtf8).toList())
                .build();
        return new FindingCodec(CLOCK).decode(entry, Map.of()).orElseThrow().withNumber(1);
    }

    @Test
    void aRestartThatEndsAHangReplacesNeitherItsCauseNorItsHarm() {
        records.update(hang(), List.of(), 61 * SECOND);
        Suffering lastWaits =
                new Suffering(new Subject.OfKey(KEY), new Measure.Waits(10 * SECOND, 0), SECOND, 64 * SECOND, "");
        Incident afterwards = new Incident(
                Optional.of(new KeyPattern("payment:*")),
                Optional.of(KEY),
                Optional.of(lastWaits),
                false,
                List.of(),
                Optional.of(finding(FindingKind.RESTART, "", 61 * SECOND)),
                List.of(),
                true,
                SECOND,
                64 * SECOND);

        records.update(List.of(new IncidentRecords.Seen(afterwards, 30)), List.of(), 140 * SECOND);

        assertThat(only().cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
        assertThat(only().harm()).map(harm -> harm.name()).contains("lasting.stopped.past");
    }

    @Test
    void aRestartThatEndsAHangDoesNotBecomeItsCause() {
        records.update(hang(), List.of(), 61 * SECOND);
        records.update(seen(Optional.of(finding(FindingKind.RESTART, "10.0.0.1")), "", 35), List.of(), 71 * SECOND);

        assertThat(only().cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
    }

    @Test
    void anotherRealCauseReplacesTheFirstAndAddsItsCulprit() {
        records.update(hang(), List.of(), 61 * SECOND);
        records.update(seen(Optional.of(finding(FindingKind.DEAD_HOLDER, "10.0.0.2")), "", 35), List.of(), 71 * SECOND);

        assertThat(only().cause()).map(Finding::kind).contains(FindingKind.DEAD_HOLDER);
        assertThat(only().culprits()).extracting(NamedHost::getHost).containsExactly("10.0.0.2", "10.0.0.1");
    }

    @Test
    void anOpenRecordKeepsItsIdWhenAnotherAnalysisTakesOver() {
        IncidentRecords replaced = new IncidentRecords();
        replaced.update(hang(), List.of(), 65 * SECOND);
        records.update(hang(), List.of(), 61 * SECOND);

        records.keepIdsOf(replaced);
        records.update(hang(), List.of(), 71 * SECOND);

        assertThat(only().id()).isEqualTo(replaced.all().getFirst().id());
    }

    @Test
    void aRecordReadsTheSameAfterTheJournalWhetherOpenOrEnded() {
        IncidentCodec codec = new IncidentCodec(CLOCK);
        for (List<IncidentRecords.Seen> open : List.of(hang(), List.<IncidentRecords.Seen>of())) {
            records.update(open, List.of(), 61 * SECOND);

            JournalEntry entry = codec.encode(only(), 61 * SECOND);

            assertThat(codec.decode(entry))
                    .usingRecursiveComparison()
                    .ignoringFields("harm", "cause")
                    .withEqualsForType(Object::equals, NamedHost.class)
                    .isEqualTo(only());
            assertThat(codec.encode(codec.decode(entry), 61 * SECOND)
                            .getIncident()
                            .getHarm())
                    .isEqualTo(entry.getIncident().getHarm());
            assertThat(codec.decode(entry).cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
        }
    }

    @Test
    void anEntryWithoutAnyFieldIsAnIncidentWithoutACause() {
        IncidentRecord record = new IncidentCodec(CLOCK).decode(JournalEntry.getDefaultInstance());

        assertThat(record.cause()).isEmpty();
        assertThat(record.harm()).isEmpty();
        assertThat(record.key()).isEmpty();
    }
}
