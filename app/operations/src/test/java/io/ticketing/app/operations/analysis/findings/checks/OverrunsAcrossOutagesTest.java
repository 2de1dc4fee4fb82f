package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.checks.Check.SECOND;
import static io.ticketing.app.operations.state.Observations.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.KeepAliveProbe;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which late releases are overruns. Every lease is 30 s. */
class OverrunsAcrossOutagesTest {
    private ReportingNodes nodes = new ReportingNodes(1, false);

    private void grant(int thenSeconds) {
        nodes.run(5);
        nodes.script.granted(1, 7, "k");
        nodes.run(thenSeconds);
    }

    private void takeOver(int heldSeconds) {
        nodes.script.expired(1, 7, heldSeconds * 1_000L, "k").takenOver(2, 8, 7, "k");
    }

    private void release() {
        nodes.script.notCurrent(1, 7, "k");
        nodes.run(5);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 0"})
    void aSilenceOfThreeSecondsIsAPause(int seconds, int findings) {
        grant(29);
        nodes.script.after(seconds * SECOND).released(MatrixRow.R2, 1, 7, (29 + seconds) * 1_000L, "k");
        nodes.run(5);
        assertThat(nodes.findings()).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"4000, 2, 0", "4000, 3, 1", "4001, 15, 0", "4001, 16, 1"})
    void anOverlapAfterAPauseIsToldOnceTheHolderCouldHaveReleased(int port, int seconds, int findings) {
        grant(1);
        nodes.script.after(50 * SECOND);
        takeOver(51);
        nodes.run(seconds);
        nodes.script.from("10.0.3.1:" + port);
        release();
        assertThat(nodes.findings()).hasSize(findings);
    }

    @Test
    void anOverlapBeforeAPauseIsToldWithoutThePause() {
        grant(30);
        takeOver(30);
        nodes.run(4);
        nodes.script.after(50 * SECOND);
        release();
        assertThat(nodes.findings()).singleElement().asString().contains("critical", "by up to 4 s");
    }

    @Test
    void aServerThatOnlyTheObserverDidNotHearHadNoOutage() {
        grant(1);
        nodes.script.after(29 * SECOND);
        takeOver(30);
        nodes.script.after(4 * SECOND).notCurrent(1, 7, "k").after(10 * SECOND);
        nodes.run(10);
        assertThat(nodes.findings()).singleElement().asString().contains("critical", "by up to 4 s");
    }

    @ParameterizedTest
    @CsvSource({"1, true, ROLE_STOPPED", "3, true, ROLE_FOLLOWER", "3, false, ROLE_CANDIDATE"})
    void aReleaseThatFoundNoServiceIsNotLate(int count, boolean isRelay, Role meanwhile) {
        nodes = new ReportingNodes(count, isRelay);
        grant(1);
        Role usual = nodes.figures.getFirst().getRole();
        nodes.figures.getFirst().setRole(meanwhile);
        nodes.run(50);
        nodes.figures.getFirst().setRole(usual);
        nodes.run(1);
        takeOver(30);
        release();
        assertThat(nodes.findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aGrantFromBeforeTheFirstObservedTenureSpansAnOutage(int count) {
        nodes = new ReportingNodes(count, false);
        nodes.startNanos = nodes.script.now;
        nodes.run(3);
        takeOver(50);
        release();
        assertThat(nodes.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"37999, 1", "38000, 0"})
    void aGrantThatNoSweepRemovedShowsAnUnobservedPause(long heldMillis, int findings) {
        nodes.script.granted(1, 7, "k").after(38 * SECOND).released(MatrixRow.R2, 1, 7, heldMillis, "k");
        nodes.run(5);
        assertThat(nodes.findings()).hasSize(findings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHolderThatHadToReconnectIsToldOnlyForAnOverlap(boolean isTakenOver) {
        nodes.script.granted(1, 6, "k").released(MatrixRow.R2, 1, 6, 0, "k");
        grant(1);
        ObservedHolder gone = new ObservedHolder(
                7,
                1,
                0,
                "10.0.3.1:4000",
                30_000,
                nodes.script.now + 29 * SECOND,
                nodes.script.now - SECOND,
                WireVersion.V0_3);
        nodes.send(
                0, new Signal.Delta(List.of(state(Key.of("k"), gone, List.of())), List.of(), 1, 1, nodes.script.now));
        nodes.run(29);
        nodes.script.expired(1, 7, 30_000, "k");
        if (isTakenOver) {
            nodes.script.granted(2, 8, "k");
        }
        nodes.run(20);
        nodes.script.from("10.0.3.1:4001");
        release();
        assertThat(nodes.findings())
                .filteredOn(text -> text.contains("lease-overrun"))
                .hasSize(isTakenOver ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"-3000, 2", "3600000, 5", "-3600000, 5"})
    void theServersClockMeasuresAnOverrunUnlessItWasSet(long differenceMillis, int seconds) {
        grant(30);
        takeOver(30);
        nodes.run(5);
        nodes.script.setClock(differenceMillis);
        release();
        assertThat(nodes.findings()).singleElement().asString().contains("by up to " + seconds + " s");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 0"})
    void aSlowReplyShowsAPauseBehindARelay(int seconds, int findings) {
        nodes = new ReportingNodes(1, true);
        grant(29);
        nodes.script.releaseRequested(1, 7, "k");
        nodes.run(seconds);
        takeOver(30);
        release();
        assertThat(nodes.findings()).hasSize(findings);
    }

    @Test
    void keepAlivesOfTwoClientsShowNoPause() {
        nodes = new ReportingNodes(1, true);
        grant(27);
        nodes.script.from("10.0.3.2:4000").releaseRequested(0, KeepAliveProbe.TOKEN, KeepAliveProbe.KEY.text());
        nodes.run(5);
        nodes.script.from("10.0.3.3:4000").notCurrent(0, KeepAliveProbe.TOKEN, KeepAliveProbe.KEY.text());
        nodes.script.from("10.0.3.1:4000");
        takeOver(30);
        release();
        assertThat(nodes.findings()).singleElement().asString().contains("lease-overrun");
    }
}
