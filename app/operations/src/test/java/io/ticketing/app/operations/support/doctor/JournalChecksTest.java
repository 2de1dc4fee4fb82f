package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.Judges;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.WatchEntry;
import io.ticketing.observer.proto.Welcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalChecksTest {
    /** Years away from this machine's clock, which must not matter. */
    private static final long SERVER_MILLIS = 1_000_000_000_000L;

    private static JournalFacts node(String address, String kind) {
        Welcome welcome = Welcome.newBuilder()
                .setClock(Clock.newBuilder()
                        .setMonotonicNanos(TimeUnit.SECONDS.toNanos(kind.equals("restarted") ? 3 : 600)))
                .setJournal(JournalInfo.newBuilder()
                        .setOnDisk(!kind.equals("memory"))
                        .setTakesMonitors(!kind.equals("tokenless")))
                .build();
        return switch (kind) {
            case "silent" -> new JournalFacts(address, welcome, Optional.empty());
            case "unwatched", "tokenless" -> new JournalFacts(address, welcome, watchedSecondsAgo());
            case "left", "restarted" -> new JournalFacts(address, welcome, watchedSecondsAgo(9_000, 45));
            default -> new JournalFacts(address, welcome, watchedSecondsAgo(9_000, 8));
        };
    }

    private static Optional<WatchReader.Reading> watchedSecondsAgo(int... ends) {
        WatchReader reader = new WatchReader();
        for (int end : ends) {
            long untilMillis = SERVER_MILLIS - end * 1_000L;
            JournalEntry.Builder watch = JournalEntry.newBuilder()
                    .setId("watch " + end)
                    .setWrittenMillis(untilMillis)
                    .setWatch(WatchEntry.newBuilder()
                            .setSinceMillis(untilMillis - 60_000)
                            .setUntilMillis(untilMillis));
            reader.read(JournalPart.newBuilder().addEntries(watch).build(), 0);
        }
        assertThat(reader.reading()).isNotDone();
        reader.read(
                JournalPart.newBuilder()
                        .setClock(Clock.newBuilder().setWallMillis(SERVER_MILLIS))
                        .setJudge(Judges.builtIn("n1"))
                        .setCompletes(JournalDepth.JOURNAL_DEPTH_RECENT)
                        .build(),
                0);
        return Optional.of(reader.reading().resultNow());
    }

    private static List<CheckResult> resultsOf(Consumer<DoctorResultBuilder> checks) {
        DoctorResultBuilder results = new DoctorResultBuilder("subject", (_, _) -> {});
        checks.accept(results);
        return results.build().steps();
    }

    @Test
    void aWatchedJournalOnDiskPasses() {
        assertThat(resultsOf(results -> JournalChecks.checkNode(node("a", "complete"), results)))
                .extracting(CheckResult::verdict)
                .containsExactly(CheckStatus.PASSED, CheckStatus.PASSED);
    }

    @Test
    void theMonitorThatWritesIsNamed() {
        assertThat(resultsOf(results -> JournalChecks.checkNode(node("a", "complete"), results))
                        .getLast()
                        .detail())
                .startsWith("The built-in monitor of n1 watches");
    }

    @ParameterizedTest
    @CsvSource({
        "memory, SKIPPED, only in memory, --history",
        "restarted, SKIPPED, for 45, some seconds after the server",
        "unwatched, SKIPPED, no time at which a monitor watched, built-in monitor",
        "left, WARNED, for 45, read its log",
        "silent, WARNED, unknown whether a monitor watches, --timeout"
    })
    void eachLackHasItsNextStepAndWhatWasNeverSetUpIsNoWarning(
            String kind, CheckStatus verdict, String finding, String advice) {
        assertThat(resultsOf(results -> JournalChecks.checkNode(node("a", kind), results)))
                .filteredOn(step -> step.verdict() != CheckStatus.PASSED)
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.verdict()).isEqualTo(verdict);
                    assertThat(step.detail()).contains(finding);
                    assertThat(step.advice()).contains(advice);
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memory    | WARNED | on disk on a, c, but not on b
            tokenless | WARNED | may write to a, c, but not to b
            left      | WARNED | writes to a, c, but not to b
            silent    | PASSED | in the same way
            complete  | PASSED | in the same way
            """)
    void aNodeThatIsKnownToDifferIsNamed(String kind, CheckStatus verdict, String finding) {
        List<JournalFacts> nodes = List.of(node("a", "complete"), node("b", kind), node("c", "complete"));

        assertThat(resultsOf(results -> JournalChecks.compare(nodes, results)))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.verdict()).isEqualTo(verdict);
                    assertThat(step.detail()).contains(finding);
                });
    }
}
