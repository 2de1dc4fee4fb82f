package io.ticketing.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.WriteJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which monitor may write to a node. */
class JudgeSeatTest {
    private static final long NOW = JournalFixture.START_MILLIS;
    private static final Duration SILENCE = Duration.ofNanos(JudgeSeat.SILENCE_NANOS);

    private final JournalFixture journal = new JournalFixture(JournalFixture.OPEN);

    private List<EntryRefusal> write(String id, boolean isBuiltIn, JournalEntry... entries) {
        List<JournalReceipt> receipts = new ArrayList<>();
        WriteJournal write = WriteJournal.newBuilder()
                .setJudge(Judge.newBuilder()
                        .setId(id)
                        .setBuiltIn(isBuiltIn)
                        .setDiagnosing(true)
                        .setHost("claimed"))
                .addAllEntries(List.of(entries))
                .build();
        journal.service.write(write, JournalFixture.HOST, ByteString.copyFromUtf8(id), receipts::add);
        journal.run();
        return receipts.getFirst().getRefusedList().stream()
                .map(RefusedEntry::getReason)
                .toList();
    }

    private String judge() {
        return journal.service.judge().map(Judge::getId).orElse("nobody");
    }

    @Test
    void aSecondMonitorIsRefusedWhileTheFirstKeepsWriting() {
        for (int turn = 0; turn < 5; turn++) {
            assertThat(write("first", false)).isEmpty();
            journal.pass(SILENCE.minusSeconds(1));
            assertThat(write("second", false, Entries.incident("a", NOW)))
                    .containsExactly(EntryRefusal.ENTRY_REFUSAL_OTHER_JUDGE);
        }
        assertThat(journal.readAll()).isEmpty();
    }

    @Test
    void anOperatorsMonitorDisplacesABuiltInOneButNotTheOtherWayRound() {
        write("built-in", true);
        write("other built-in", true);
        assertThat(judge()).isEqualTo("built-in");

        assertThat(write("operator's", false, Entries.incident("a", NOW))).isEmpty();
        write("built-in", true);
        assertThat(judge()).isEqualTo("operator's");
    }

    @Test
    void aNoteLeavesTheSeatAloneAlthoughAnOpenServerTakesEverybodyForAMonitor() {
        assertThat(journal.write(Entries.note("a", NOW, "on it"))).isEmpty();
        assertThat(journal.service.judge()).isEmpty();

        write("built-in", true);
        assertThat(journal.write(Entries.note("b", NOW, "on it"))).isEmpty();
        assertThat(judge()).isEqualTo("built-in");
    }

    @Test
    void silenceOrAClosedConnectionFreesTheSeat() {
        write("silent", false);
        journal.pass(SILENCE);
        assertThat(judge()).isEqualTo("nobody");

        write("closing", false);
        journal.service.leave(ByteString.copyFromUtf8("silent"));
        journal.run();
        assertThat(judge()).isEqualTo("closing");
        journal.service.leave(ByteString.copyFromUtf8("closing"));
        journal.run();
        assertThat(judge()).isEqualTo("nobody");
    }

    @Test
    void readersLearnWhoJudgesAndWhetherItsDiagnosisIsNew() {
        JournalFixture.Reader reader = journal.reader(JournalDepth.JOURNAL_DEPTH_RECENT);
        write("a", false);
        Judge seated =
                Judge.newBuilder().setId("a").setHost(JournalFixture.HOST).build();
        assertThat(reader.parts().getLast().getJudge()).isEqualTo(seated);

        write("a", false, Entries.diagnosis(NOW));
        assertThat(reader.parts().getLast().getJudge().getDiagnosing()).isTrue();

        for (int second = 0; second < 15; second++) {
            write("a", false);
            journal.pass(Duration.ofSeconds(1));
        }
        assertThat(reader.parts().getLast().getJudge()).isEqualTo(seated);

        journal.pass(SILENCE);
        assertThat(reader.parts().getLast().hasJudge()).isFalse();
    }

    @Test
    void aMonitorThatStandsByMayOnlyNoteItsPages() {
        write("judge", false, Entries.incident("a", NOW));
        JournalEntry.Builder next = Entries.incident("a", NOW).toBuilder().setWrittenMillis(NOW + 1);

        next.getIncidentBuilder().addAnnounced("began");
        assertThat(write("standby", false, next.build())).isEmpty();

        next.setWrittenMillis(NOW + 2).getIncidentBuilder().setTeam("another");
        assertThat(write("standby", false, next.build())).containsExactly(EntryRefusal.ENTRY_REFUSAL_OTHER_JUDGE);
    }
}
