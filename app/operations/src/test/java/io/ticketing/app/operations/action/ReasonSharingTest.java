package io.ticketing.app.operations.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReasonSharingTest {
    private static final Target TARGET = Target.at(new HostPort("db7", 5225));
    private static final Welcome WELCOME =
            Welcome.newBuilder().setJournal(JournalInfo.getDefaultInstance()).build();
    private static final ReleaseResult RELEASED = new ReleaseResult.Attempted(new ReleaseOutcome.Released());

    private long nowNanos = 1;
    private final Store store = Store.onCallingThread(() -> nowNanos);
    private final JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
    private final FakeJournalNode node = new FakeJournalNode(WELCOME);
    private final List<Runnable> ticks = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final ReasonSharing sharing =
            new ReasonSharing(store, () -> nowNanos, ticks::add, problem -> warnings.add(problem.toString()));

    private void connect(Welcome welcome) {
        store.dispatch(new Action.TargetChosen(TARGET, false));
        store.dispatch(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome)));
        var _ = link.attach(TARGET.observer(), node);
    }

    private void release(ReleaseResult... results) {
        List<SeenLock> locks = IntStream.range(0, results.length)
                .mapToObj(i -> new SeenLock(Key.of("k" + i), i + 1))
                .toList();
        sharing.share(
                new SharedReason(link, "ann", new ForceReleaseRequest(locks, "hung", ""), List.of(results), nowNanos));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds && !ticks.isEmpty(); i++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            ticks.removeFirst().run();
        }
    }

    @Test
    void onlyTheLocksThatWereReleasedAreExplained() {
        connect(WELCOME);
        release(new ReleaseResult.Attempted(new ReleaseOutcome.NotCurrent()), RELEASED, new ReleaseResult.Skipped());
        node.answer();
        node.confirm(node.written);
        pass(1);

        assertThat(node.written)
                .extracting(JournalEntry::getRelease)
                .containsExactly(
                        ExplainedRelease.entryOf(Key.of("k1"), 2, "ann", "hung").build());
        assertThat(warnings).isEmpty();
        assertThat(ticks).isEmpty();
    }

    @Test
    void aReleaseWithoutAReplyIsExplainedOnceTheKeysShowThatItsLockIsGone() {
        connect(WELCOME);
        release(new ReleaseResult.Attempted(new ReleaseOutcome.Unknown("No reply.")));
        pass(30);
        assertThat(node.written).isEmpty();

        store.dispatch(new Action.Observed(TARGET, new Signal.Snapshot(List.of(), 0, nowNanos)));
        pass(2);

        assertThat(node.written).hasSize(1);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aRefusalIsToldWithItsReason() {
        connect(WELCOME);
        release(RELEASED, RELEASED);
        node.answer(RefusedEntry.newBuilder()
                .setReason(EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED)
                .setText("Wrong token.")
                .build());
        node.confirm(node.written.subList(1, 2));
        pass(20);

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("The reason was not shared for 1 of the 2 released locks. Wrong token.");
    }

    @Test
    void aRefusedReasonIsSentAgain() {
        connect(WELCOME);
        release(RELEASED);
        node.answer(RefusedEntry.newBuilder()
                .setReason(EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED)
                .build());
        pass(1);
        assertThat(node.written).hasSize(2);

        node.answer();
        node.confirm(node.written);
        pass(60);

        assertThat(warnings).isEmpty();
        assertThat(ticks).isEmpty();
    }

    @Test
    void aReasonThatIsStoredButNotConfirmedCausesAWarning() {
        connect(WELCOME);
        release(RELEASED);
        node.answer();
        pass(20);

        assertThat(warnings).singleElement().asString().contains("does not list it");
    }

    @Test
    void aLongListDoesNotFillTheJournal() {
        connect(WELCOME);
        release(Collections.nCopies(20_000, RELEASED).toArray(ReleaseResult[]::new));
        for (int write = 0; write < 1_000; write++) {
            node.answer();
        }
        node.confirm(node.written);
        pass(1);

        assertThat(node.written).hasSize(1_000);
        assertThat(warnings).singleElement().asString().containsPattern("first 1,?000 of the 20,?000");
    }

    @Test
    void aSilentJournalCausesOneWarningAndGetsTheReasonWhenItIsBack() {
        connect(WELCOME);
        release(RELEASED);
        pass(3_600);
        assertThat(warnings).singleElement().asString().contains("not shared", "in time", "keeps trying");
        assertThat(ticks).isEmpty();

        node.readJournal(JournalDepth.JOURNAL_DEPTH_RECENT, node.listener);

        assertThat(node.written).hasSize(2);
    }

    @Test
    void aServerWithoutAJournalCausesNoNotice() {
        connect(Welcome.getDefaultInstance());
        release(RELEASED);
        pass(60);

        assertThat(warnings).isEmpty();
    }
}
