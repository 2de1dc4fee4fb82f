package io.ticketing.app.operations.analysis.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how monitors that take turns keep their tables of names in one journal. */
class NamesWriterTest {
    /** The place of the operating system in a gzip header. */
    private static final int GZIP_SYSTEM = 9;

    private static final NameTable TEAMS = table("billing");
    private static final NameTable DRAFT = table("draft");

    private final List<JournalEntry> written = new ArrayList<>();
    private final NamesWriter first = writer("first", false);
    private final NamesWriter second = writer("second", false);
    private final NamesWriter builtIn = writer("built-in", true);
    private Journal journal = Journal.of(new ClockMapping(0, 1_800_000_000_000L), List.of());
    private boolean isDelivered = true;
    private long nowNanos;

    private static NamesWriter writer(String id, boolean isBuiltIn) {
        return new NamesWriter(
                Judge.newBuilder().setId(id).setBuiltIn(isBuiltIn).build());
    }

    private static NameTable table(String service) {
        return new NameTable(List.of(new NameRow("pay:", "", new Service(service, "", "", ""))));
    }

    private void judge(NamesWriter writer, NameTable table, int seconds) {
        for (int turn = 0; turn < seconds; turn++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            Round round = new Round(journal, journal.clock(), nowNanos, true, true);
            writer.write(table, round);
            written.addAll(round.entries());
            journal = isDelivered ? journal.with(round.entries()) : journal;
        }
    }

    private List<NameRow> shared() {
        return SharedNames.of(SharedNames.entryIn(journal)).table().rows();
    }

    @Test
    void aTableIsWrittenAtOnceWhenItChangesAndOtherwiseEveryHour() {
        judge(first, TEAMS, 3_600);
        assertThat(written).hasSize(1);
        judge(first, TEAMS, 1);
        assertThat(written).hasSize(2);
        judge(first, DRAFT, 1);
        assertThat(shared()).isEqualTo(DRAFT.rows());
    }

    @Test
    void aJudgeWithoutATableWritesOnlyToEndThatOfAnother() {
        judge(first, NameTable.EMPTY, 60);
        assertThat(written).isEmpty();
        judge(second, DRAFT, 1);
        judge(first, NameTable.EMPTY, 1);
        assertThat(shared()).isEmpty();
        judge(first, NameTable.EMPTY, 4_000);
        assertThat(written).hasSize(2);
    }

    @Test
    void aJudgeThatComesBackPutsItsTableBack() {
        judge(first, TEAMS, 1);
        judge(second, DRAFT, 10);
        assertThat(shared()).isEqualTo(DRAFT.rows());
        judge(first, TEAMS, 1);
        assertThat(shared()).isEqualTo(TEAMS.rows());
    }

    @Test
    void aTableThatHasNotArrivedIsWrittenAgain() {
        isDelivered = false;
        judge(first, TEAMS, 10);
        isDelivered = true;
        judge(first, TEAMS, 1);
        assertThat(written).hasSize(2);
        assertThat(shared()).isEqualTo(TEAMS.rows());
    }

    @Test
    void aBuiltInMonitorLeavesTheOperatorsTableAsItIsUnlessItHasAnother() {
        judge(first, TEAMS, 1);
        // Another compression library gives other bytes for the same table.
        JournalEntry.Builder other = written.getFirst().toBuilder();
        byte[] gzip = other.getNames().getYamlGzip().toByteArray();
        gzip[GZIP_SYSTEM] ^= 1;
        other.getNamesBuilder().setYamlGzip(ByteString.copyFrom(gzip));
        journal = Journal.of(journal.clock(), List.of(other.build()));

        judge(builtIn, NameTable.EMPTY, 60);
        judge(builtIn, TEAMS, 4_000);
        assertThat(written).hasSize(1);

        judge(builtIn, DRAFT, 1);
        assertThat(shared()).isEqualTo(DRAFT.rows());
    }

    @Test
    void aServersOwnTableEndsWhenItIsStartedWithoutOne() {
        judge(builtIn, TEAMS, 1);
        assertThat(SharedNames.ofOperatorIn(journal)).isEqualTo(SharedNames.NONE.entry());

        judge(writer("restarted", true), NameTable.EMPTY, 1);

        assertThat(shared()).isEmpty();
    }
}
