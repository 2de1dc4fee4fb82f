package io.ticketing.app.operations.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NoteSharingTest {
    private static final Target TARGET = Target.at(new HostPort("db7", 5225));

    private long nowNanos = 1;
    private final Store store = Store.onCallingThread(() -> nowNanos);
    private final JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
    private final List<Runnable> ticks = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private final NoteSharing sharing = new NoteSharing(() -> nowNanos, ticks::add);

    private FakeJournalNode connect(boolean takesNotes) {
        Welcome welcome = Welcome.newBuilder()
                .setJournal(JournalInfo.newBuilder().setTakesNotes(takesNotes))
                .build();
        FakeJournalNode node = new FakeJournalNode(welcome);
        store.dispatch(new Action.TargetChosen(TARGET, false));
        store.dispatch(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome)));
        store.dispatch(new Action.Observed(TARGET, new Signal.Snapshot(List.of(), 0, nowNanos)));
        var _ = link.attach(TARGET.observer(), node);
        return node;
    }

    private void share() {
        Intent.AddNote note = new Intent.AddNote(
                TARGET,
                "id",
                new IncidentNote.About("incident", "job:*", Optional.empty(), 0, 0),
                "on it",
                answer -> answers.add(answer.map(Problem::toString).orElse("shared")));
        sharing.share(note, "ann", link, store.state().nodes());
    }

    @Test
    void oneNodeThatListsTheNoteIsEnoughWhileAnotherHangs() {
        FakeJournalNode hanging = connect(true);
        FakeJournalNode node = connect(true);
        share();
        node.list(node.written);
        ticks.removeFirst().run();

        assertThat(answers).containsExactly("shared");
        assertThat(hanging.written).hasSize(1);
        assertThat(connect(true).written).as("a node that comes back").hasSize(1);
    }

    @Test
    void aReceiptIsEnoughWhileTheNodeIsStillSendingItsMonth() {
        FakeJournalNode node = connect(true);
        share();
        node.answer();
        ticks.removeFirst().run();

        assertThat(answers).containsExactly("shared");
    }

    @Test
    void aRefusedNoteIsAnsweredWithTheReasonAndDoesNotTurnUpLater() {
        FakeJournalNode node = connect(true);
        share();
        node.answer(RefusedEntry.newBuilder().setText("It needs a token.").build());
        ticks.removeFirst().run();

        assertThat(answers).containsExactly("The note was not shared. It needs a token.");
        assertThat(connect(true).written).isEmpty();
    }

    @Test
    void aServerOfTheLastReleaseGetsNoNoteBecauseThatCouldUnseatItsMonitor() {
        FakeJournalNode node = connect(false);
        share();

        assertThat(answers).singleElement().asString().contains("too old for notes");
        assertThat(node.written).isEmpty();
    }

    @Test
    void theWriterLearnsOfAServerThatIsAwayOrSilent() {
        share();
        connect(true);
        share();
        nowNanos += NoteSharing.PATIENCE_NANOS;
        ticks.removeFirst().run();

        assertThat(String.join("\n", answers)).containsSubsequence("cannot be reached", "has not confirmed");
        assertThat(ticks).isEmpty();
    }
}
