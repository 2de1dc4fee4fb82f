package io.ticketing.app.operations.analysis.findings.engine;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEADLOCK;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import org.junit.jupiter.api.Test;

class HoldEndingsTest {
    private final Scene scene = Scene.withoutDataDirectory();
    private final Actor holder = scene.usuallyHeld("ledger", 0.1);
    private final Actor waiter = scene.client().waiting(900);

    private void hang() {
        holder.take("ledger");
        scene.run(1);
        waiter.hold("ledger", 0.1);
        scene.run(40);
        scene.findings().assertWarnings(HANGING_HOLDER);
    }

    private String ending() {
        scene.run(30);
        assertThat(scene.findings().endedKinds()).contains(HANGING_HOLDER);
        return scene.findings().ending(HANGING_HOLDER);
    }

    @Test
    void theSummaryTellsOfTheHoldersOwnRelease() {
        hang();
        holder.release();

        assertThat(ending()).isEqualTo("It ended with the holder's own release.");
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("the holder's own release", "needs no action");
    }

    @Test
    void anotherHostIsNamed() {
        hang();
        scene.client().releaseFor(holder);

        assertThat(ending()).isEqualTo("It ended with a release by 10.0.3.3, which was not the holder.");
    }

    @Test
    void anotherProcessOnTheHoldersHostIsNotCalledTheHolder() {
        hang();
        holder.fork().releaseFor(holder);

        assertThat(ending()).isEqualTo("It ended with a release by 10.0.3.1.");
    }

    @Test
    void aLeaseRunsOut() {
        hang();
        scene.run(560);

        assertThat(ending()).isEqualTo("It ended when the lease ran out.");
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("may still be stuck");
    }

    @Test
    void aRestartForgetsTheLock() {
        hang();
        scene.restart(3);

        assertThat(ending()).contains("restarted");
    }

    @Test
    void aHoldThatOutlastsItsFindingHasNotEndedIt() {
        hang();
        scene.declareHold("ledger", 600);
        scene.run(4);
        holder.release();

        assertThat(ending()).isEmpty();
    }

    @Test
    void aDeadlockEndsWithTheFirstOfItsHolds() {
        Actor other = scene.client();
        holder.take("a");
        other.take("b");
        scene.run(0.1);
        holder.hold("b", 0.1);
        other.take("a");
        scene.run(20);

        scene.client().releaseFor(holder);
        scene.run(0.3);
        other.release();
        scene.run(10);

        assertThat(scene.findings().ending(DEADLOCK)).contains("10.0.3.4");
    }

    @Test
    void aForceReleaseIsToldWithTheNameOfItsToken() {
        hang();
        scene.reportAs(event ->
                event.kind() == ObservedEvent.Kind.RELEASED && event.address().startsWith("10.0.3.3:")
                        ? forcedBy("ops", event)
                        : event);
        scene.client().releaseFor(holder);

        assertThat(ending()).isEqualTo("It ended with a force release by ops (10.0.3.3).");
        assertThat(scene.findings().text(HANGING_HOLDER))
                .contains("may still be stuck")
                .doesNotContain("no action");
    }

    @Test
    void withoutAJournalTheOperatorsReasonBelongsToTheGrantThatWasForced() {
        Store store = Store.onCallingThread(() -> 0);
        store.dispatch(new Action.RequestStarted(
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("ledger"), 7, "It hangs", 0)));

        assertThat(store.state().reasonForForcing(7)).contains("It hangs");
        assertThat(store.state().reasonForForcing(8)).isEmpty();
    }

    @Test
    void anExplanationThatArrivesLongAfterTheEndIsAdded() {
        hang();
        scene.client().releaseFor(holder);
        assertThat(ending()).contains("which was not the holder");

        scene.explainRelease(holder, "It\nhangs", false);

        assertThat(ending())
                .startsWith("It ended with a force release by user “ann” (10.0.0.5, unverified). The reason given")
                .doesNotContain("\n");
    }

    @Test
    void aConfirmedExplanationCountsAlsoBeforeItsEventAndOnTheHoldersHost() {
        hang();
        scene.explainRelease(holder, "It hangs", true);
        holder.fork().releaseFor(holder);

        assertThat(ending()).contains("force release by user “ann”", "“It hangs”");
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("may still be stuck");
        assertThat(scene.insight().activity().markers()).singleElement().isInstanceOf(Marker.ForcedRelease.class);
    }

    @Test
    void nobodyCanClaimTheHoldersOwnRelease() {
        hang();
        scene.explainRelease(holder, "It was me", false);
        holder.release();

        assertThat(ending()).isEqualTo("It ended with the holder's own release.");
        assertThat(scene.insight().activity().markers()).isEmpty();
    }

    private static ReportedEvent forcedBy(String tokenName, ReportedEvent event) {
        return new ReportedEvent(
                event.sequence(),
                event.kind(),
                event.row(),
                event.cause(),
                event.atNanos(),
                event.wallMillis(),
                event.keys(),
                event.owner(),
                event.fencingToken(),
                event.previousToken(),
                event.connection(),
                ClientAddress.of(tokenName, event.address()),
                event.waitSeconds(),
                event.leaseSeconds(),
                event.waitedMillis(),
                event.heldMillis(),
                event.queuePosition(),
                event.currentToken(),
                event.currentOwner(),
                event.wire(),
                event.requestId(),
                event.holderAddress(),
                true,
                event.otherFields());
    }
}
