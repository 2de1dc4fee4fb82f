package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.ReleaseAfterForce;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The holder has connection 2, and the force release comes over connection 5. */
class ForcedHoldsTest {
    private static final long TOKEN = 7;
    private static final String HOLDER = "10.0.3.2:4000";

    private final EventScript script = new EventScript(1_000 * SECOND);
    private final LockTracker tracker = new LockTracker(InsightLimits.DEFAULT);
    private final List<ReleaseAfterForce> found = new ArrayList<>();

    @BeforeEach
    void listen() {
        tracker.listen(new LockListener() {
            @Override
            public void releasedAfterForce(ReleaseAfterForce release) {
                found.add(release);
            }
        });
    }

    private void see() {
        tracker.accept(TestChanges.events(script.take()), script.after(SECOND).now);
    }

    private void releaseFrom(String host, String... keys) {
        script.granted(2, TOKEN, keys).after(SECOND);
        script.from(host + ":5000").released(MatrixRow.R2, 5, TOKEN, 1_000, keys);
        see();
    }

    private void explain(String host) {
        explain(host, true);
    }

    private void explain(String host, boolean isConfirmed) {
        JournalEntry entry = JournalEntry.newBuilder()
                .setId("release")
                .setWrittenMillis(1)
                .setSender(EntrySender.newBuilder().setHost(host))
                .setRelease(ExplainedRelease.entryOf(Key.of("k"), TOKEN, "ann", "")
                        .setHolder(HOLDER)
                        .setConfirmed(isConfirmed))
                .build();
        tracker.follow(Journal.of(new ClockMapping(1_001 * SECOND, 1), List.of(entry)));
    }

    private void use(String key) {
        script.after(SECOND).granted(3, TOKEN + 1, key).released(MatrixRow.R2, 3, TOKEN + 1, 0, key);
        see();
    }

    private void refuse(int connection, String address, String... keys) {
        script.after(SECOND).from(address).notCurrent(connection, TOKEN, keys);
        see();
    }

    @ParameterizedTest
    @CsvSource({
        "the holder,                              10.0.0.5, 2, 10.0.3.2:4000, 1",
        "the holder on a new connection,          10.0.0.5, 9, 10.0.3.2:4009, 1",
        "the operator again,                      10.0.0.5, 9, 10.0.0.5:5009, 0",
        "a third client,                          10.0.0.5, 3, 10.0.3.3:4000, 0",
        "the holder beside its operator,          10.0.3.2, 2, 10.0.3.2:4000, 1",
        "its second connection,                   10.0.3.2, 3, 10.0.3.2:4001, 1",
        "the console of that operator again,      10.0.3.2, 5, 10.0.3.2:5000, 0",
        "the next command of that operator,       10.0.3.2, 9, 10.0.3.2:5009, 0"
    })
    void onlyTheHoldersReleaseCountsAndOnlyOnce(String who, String operator, int connection, String sender, int count) {
        releaseFrom(operator, "k");
        use("k");
        explain(operator);

        refuse(connection, sender, "k");
        refuse(connection, sender, "k");

        assertThat(found).as(who).hasSize(count).allMatch(ReleaseAfterForce::wasTakenOver);
        refuse(2, HOLDER, "k");
        assertThat(found).as("the holder afterwards").hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"10.0.3.2", "10.0.9.9"})
    void aReleaseThatIsRepeatedWithoutAForceReleaseProvesNothing(String firstFrom) {
        releaseFrom(firstFrom, "k");
        use("k");
        refuse(2, HOLDER, "k");

        assertThat(found).isEmpty();
    }

    @Test
    void theTokenWithAnotherKeyProvesNothing() {
        releaseFrom("10.0.0.5", "k");
        explain("10.0.0.5");
        refuse(2, HOLDER, "other");

        assertThat(found).isEmpty();
    }

    @Test
    void theJournalMayTellOfTheForceReleaseAfterTheHoldersRelease() {
        releaseFrom("10.0.3.2", "k");
        refuse(2, HOLDER, "k");
        use("k");
        explain("10.0.3.2");

        assertThat(found).singleElement().returns(false, ReleaseAfterForce::wasTakenOver);
    }

    @Test
    void anyKeyOfASetMakesTwoHolders() {
        tracker.setForcedReleaseTest(token -> token == TOKEN);
        releaseFrom("10.0.0.5", "j", "k");
        use("k");
        refuse(2, HOLDER, "j", "k");

        assertThat(found).singleElement().returns(true, ReleaseAfterForce::wasTakenOver);
    }

    @Test
    void aBusyServerDoesNotPushTheForceReleaseOut() {
        releaseFrom("10.0.3.2", "k");
        explain("10.0.3.2");
        use("k");
        for (long token = 100; token < 60_000; token += 2) {
            script.granted(3, token, "busy").released(MatrixRow.R2, 4, token, 0, "busy");
            script.expired(3, token + 1, 0, "busy").expired(3, token + 100_000, 0, "busy");
        }
        refuse(3, "10.0.3.2:4001", "k");

        assertThat(found).singleElement().returns(true, ReleaseAfterForce::wasTakenOver);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.5, 10.0.3.2:4009, 1",
        "10.0.0.5, 10.0.0.5:5009, 0",
        "10.0.3.2, 10.0.3.2:4000, 1",
        "10.0.3.2, 10.0.3.2:5009, 0"
    })
    void theJournalKnowsAForceReleaseFromBeforeTheHistory(String operator, String sender, int count) {
        explain(operator, false);
        script.after(600 * SECOND);
        use("k");
        refuse(9, sender, "k");
        refuse(9, sender, "k");

        assertThat(found)
                .hasSize(count)
                .allMatch(release -> release.wasTakenOver() && release.forcedNanos() == 1_001 * SECOND);
    }

    @Test
    void anOperatorsEntryDoesNotCountIfTheHolderWasSeenToReleaseFirst() {
        explain("10.0.0.5", false);
        script.granted(2, TOKEN, "k").after(SECOND).released(MatrixRow.R2, 2, TOKEN, 1_000, "k");
        refuse(2, HOLDER, "k");

        assertThat(found).isEmpty();
    }

    @Test
    void aTokenThatARestartedServerUsesAgainIsNotTheJournals() {
        explain("10.0.0.5");
        script.after(600 * SECOND).granted(2, TOKEN, "k").released(MatrixRow.R2, 2, TOKEN, 0, "k");
        refuse(2, HOLDER, "k");

        assertThat(found).isEmpty();
    }
}
