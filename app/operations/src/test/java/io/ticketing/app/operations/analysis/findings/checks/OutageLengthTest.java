package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.NODE_DOWN;
import static io.ticketing.app.operations.analysis.findings.FindingKind.NO_LEADER;
import static io.ticketing.app.operations.analysis.findings.checks.Check.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Run;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an outage is found in stored reports too, and has one length wherever it is told. */
class OutageLengthTest {
    private final ReportingNodes nodes = new ReportingNodes(3, false);

    @TempDir
    private Path folder;

    private void report(int slot, Role role, int leader, int term) {
        nodes.figures
                .get(slot)
                .setRole(role)
                .setLeaderSlot(leader)
                .setTerm(term)
                .setCommitIndex(9);
    }

    private void elect(int leader, int term) {
        for (int slot = 0; slot < 3; slot++) {
            report(slot, slot == leader ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER, leader, term);
        }
        nodes.claimNanos = nodes.script.now;
    }

    private void loseLeader(int term) {
        for (int slot = 0; slot < 3; slot++) {
            report(slot, Role.ROLE_CANDIDATE, -1, term);
        }
        nodes.claimNanos = nodes.script.now;
    }

    private static void assertOneLength(Assessment after, int seconds) {
        Finding finding = new Findings(after).only(NO_LEADER);
        assertThat(finding.untilNanos().orElseThrow() - finding.sinceNanos())
                .isCloseTo(seconds * SECOND, within(SECOND));
        assertThat(after.diagnosis().scope().blindSpots().downtimeNanos()).isCloseTo(seconds * SECOND, within(SECOND));
    }

    @Test
    void aFollowerThatNamesACandidateDoesNotShortenTheTimeWithoutService() {
        elect(0, 1);
        nodes.run(20);
        for (int term = 2; term < 5; term++) {
            loseLeader(term);
            nodes.run(1);
            report(1, Role.ROLE_FOLLOWER, 2, term);
            nodes.run(6);
        }
        elect(2, 5);
        nodes.run(10);

        assertOneLength(nodes.assess(), 21);
        assertThat(nodes.lastGapNanos()).isCloseTo(21 * SECOND, within(SECOND));
    }

    @Test
    void anOutageDoesNotBeginWhileTheFollowersStillHaveALeaderThatCannotBeObserved() {
        elect(0, 1);
        nodes.run(20);
        nodes.frozen.add(0);
        nodes.send(0, new Signal.Silent(nodes.script.now));
        nodes.run(100);
        loseLeader(2);
        nodes.run(15);
        elect(2, 3);
        nodes.run(10);

        // The followers may have named the leader for five seconds after its end.
        assertOneLength(nodes.assess(), 20);
        assertThat(nodes.lastGapNanos()).isCloseTo(20 * SECOND, within(SECOND));
    }

    @Test
    void aLeaderThatWakesAndStillClaimsToLeadHasNotServedMeanwhile() {
        elect(0, 1);
        nodes.run(20);
        nodes.frozen.add(0);
        nodes.send(0, new Signal.Silent(nodes.script.now));
        long electedNanos = nodes.claimNanos;
        loseLeader(1);
        nodes.run(29);
        nodes.frozen.clear();
        nodes.claimNanos = electedNanos;
        report(0, Role.ROLE_LEADER, 0, 1);
        for (int slot = 1; slot < 3; slot++) {
            nodes.figures
                    .getFirst()
                    .addFollowers(FollowerLag.newBuilder().setSlot(slot).setSinceContactMillis(30_000));
        }
        nodes.run(1);
        nodes.figures.getFirst().clearFollowers();
        elect(1, 2);
        nodes.run(10);

        assertOneLength(nodes.assess(), 30);
        assertThat(nodes.lastGapNanos()).isCloseTo(30 * SECOND, within(SECOND));
    }

    @Test
    void aLeaderThatWasFrozenIsMissedInAHistoryThatHasNoWordOfIt() throws IOException {
        elect(0, 1);
        nodes.figures
                .getFirst()
                .addFollowers(FollowerLag.newBuilder().setSlot(1).setSinceContactMillis(10))
                .addFollowers(FollowerLag.newBuilder().setSlot(2).setSinceContactMillis(10_000));
        report(2, Role.ROLE_CANDIDATE, -1, 1);
        nodes.run(30);
        assertThat(new Findings(nodes.assess()).text(NODE_DOWN)).contains("still has a majority");
        nodes.frozen.add(0);
        loseLeader(1);
        nodes.run(51);
        assertThat(new Findings(nodes.assess()).text(NODE_DOWN)).doesNotContain("still has a majority");
        nodes.frozen.clear();
        nodes.figures.getFirst().clearFollowers();
        elect(1, 2);
        nodes.run(10);
        Path file = folder.resolve("history.rec");
        Run.record(nodes.sent, file);

        try (Recording recording = Recording.open(file)) {
            Findings during = new Findings(
                    RecordingAssessor.at(recording, recording.endNanos() - 30 * SECOND, DeclaredKeys.NONE, List.of()));
            during.assertSeverity(NO_LEADER, Severity.CRITICAL);
            assertThat(during.text(NODE_DOWN)).doesNotContain("still has a majority");
            StoreSeeker seeker = new StoreSeeker(recording, Long.MAX_VALUE / 2);
            var _ = seeker.keysAt(recording.endNanos() - 30 * SECOND);
            assertThat(seeker.store().state().link())
                    .isEqualTo(new Link.NoLeader(during.only(NO_LEADER).sinceNanos(), ""));
            assertOneLength(RecordingAssessor.whole(recording, DeclaredKeys.NONE, List.of()), 51);
        }
    }

    @ParameterizedTest
    @CsvSource({"10000, 30", "10, 0"})
    void aLeaderThatResumesInItsTermHasNotServedIfItHadNoMajority(int thirdNodeLostMillis, int seconds) {
        elect(0, 1);
        long electedNanos = nodes.claimNanos;
        nodes.figures
                .getFirst()
                .addFollowers(FollowerLag.newBuilder().setSlot(1).setSinceContactMillis(10))
                .addFollowers(FollowerLag.newBuilder().setSlot(2).setSinceContactMillis(thirdNodeLostMillis));
        nodes.run(20);
        for (int slot : List.of(2, 0)) {
            nodes.frozen.add(slot);
            nodes.send(slot, new Signal.Silent(nodes.script.now));
        }
        loseLeader(1);
        nodes.run(30);
        nodes.frozen.remove(0);
        elect(0, 1);
        nodes.claimNanos = electedNanos;
        nodes.run(10);

        assertThat(nodes.assess().diagnosis().scope().blindSpots().downtimeNanos())
                .isCloseTo(seconds * SECOND, within(SECOND));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeWhosePartOfARecordingEndsEarlyIsNotMissedWhileItsPeersHearIt(int slot) throws IOException {
        elect(0, 1);
        for (int follower = 1; follower < 3; follower++) {
            nodes.figures
                    .getFirst()
                    .addFollowers(FollowerLag.newBuilder().setSlot(follower).setSinceContactMillis(10));
        }
        nodes.run(30);
        nodes.frozen.add(slot);
        nodes.run(25);
        Path file = folder.resolve("history.rec");
        Run.record(nodes.sent, file);

        try (Recording recording = Recording.open(file)) {
            assertThat(RecordingAssessor.whole(recording, DeclaredKeys.NONE, List.of())
                            .diagnosis()
                            .activeAndEnded())
                    .isEmpty();
        }
    }
}
