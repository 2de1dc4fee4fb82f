package io.ticketing.app.operations.recording.compare;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
    private static final HostPort NODE = new HostPort("db7", 5325);

    @TempDir
    private Path folder = Path.of("");

    /**
     * Writes a recording whose clock starts at {@code start}. Real recordings begin at arbitrary readings of their
     * clocks.
     */
    private Path record(String name, long start, EventScript happened, ReportedKey... keysAfterASecond)
            throws IOException {
        Path file = folder.resolve(name);
        long[] now = {start};
        try (Recorder recorder = Recorder.create(file, 1_000_000, () -> now[0], InstantSource.system())) {
            recorder.accept(NODE, new Signal.Snapshot(List.of(), 0, start));
            now[0] += SECOND;
            recorder.accept(NODE, new Signal.Events(happened.take(), 0));
            recorder.accept(NODE, new Signal.Snapshot(List.of(keysAfterASecond), keysAfterASecond.length, now[0]));
            now[0] += 9 * SECOND;
            recorder.accept(NODE, new Signal.Heard());
        }
        return file;
    }

    @Test
    void totalsAreCountedOverallAndForEachKey() throws IOException {
        Path calm = record("calm", 0, new EventScript(0).granted(1, 1, "a").released(MatrixRow.R2, 1, 1, 200, "a"));
        Path busy = record(
                "busy",
                -7 * SECOND,
                new EventScript(0)
                        .granted(1, 1, "a")
                        .handed(MatrixRow.R1, 2, 2, 1, 4_000, "a")
                        .timedOut(3, 8_000, "a")
                        .timedOut(3, 0, "b")
                        .busy(4, "b")
                        .expired(2, 2, 30_000, "a"));
        try (Comparison comparison = Comparison.open(calm, busy)) {
            Totals first = comparison.first().all();
            Totals second = comparison.second().all();
            assertThat(first)
                    .isEqualTo(new Totals(1, 0, 0, 0, 0, 0, 0, 1, first.holdP50Millis(), first.holdP99Millis()));
            assertThat(first.holdP50Millis()).isBetween(200L, 213L);
            assertThat(second.grants()).isEqualTo(2);
            assertThat(second.timeOuts()).isEqualTo(2);
            assertThat(second.busy()).isEqualTo(1);
            assertThat(second.expiries()).isEqualTo(1);
            assertThat(second.waits()).isEqualTo(2);
            assertThat(second.waitP50Millis()).isBetween(4_000L, 4_250L);
            assertThat(second.waitP99Millis()).isBetween(8_000L, 8_500L);
            assertThat(comparison.first().lengthNanos()).isEqualTo(10 * SECOND);
            assertThat(comparison.keyTotals()).extracting(KeyTotals::key).containsExactly(Key.of("a"), Key.of("b"));
        }
    }

    @Test
    void aKeepAliveIsNotComparedAsAKey() throws IOException {
        Path file = record("idle", 0, new EventScript(0).granted(1, 1, "a").notCurrent(2, -1, "ticketing:keep-alive"));

        try (Comparison comparison = Comparison.open(file, file)) {
            assertThat(comparison.keyTotals()).extracting(KeyTotals::key).containsExactly(Key.of("a"));
        }
    }

    /** When monitoring starts, a server also sends the earlier events that it still has. They must not be counted. */
    @Test
    void eventsFromBeforeTheRecordingAreNotCounted() throws IOException {
        Path file = folder.resolve("late");
        long start = 100 * SECOND;
        EventScript happened = new EventScript(start - 50 * SECOND);
        try (Recorder recorder = Recorder.create(file, 1_000_000, () -> start, InstantSource.system())) {
            happened.granted(1, 1, "old").expired(1, 1, 30_000, "old");
            recorder.accept(NODE, new Signal.Events(happened.take(), 70_000));
            happened.granted(2, 2, "a").after(51 * SECOND).granted(3, 3, "b");
            recorder.accept(NODE, new Signal.Events(happened.take(), 0));
            recorder.accept(NODE, new Signal.Events(happened.busy(4, "b").take(), 5));
        }
        try (Comparison comparison = Comparison.open(file, file)) {
            RecordingTotals whole = comparison.first();
            assertThat(whole.events()).isEqualTo(2);
            assertThat(whole.missed()).isEqualTo(5);
            assertThat(whole.all().grants()).isEqualTo(1);
            assertThat(whole.all().expiries()).isZero();
            assertThat(whole.byKey()).containsOnlyKeys(Key.of("b"));
        }
    }

    @Test
    void keysAreComparedAtTheSameOffsetFromEachStart() throws IOException {
        Path one = record("one", 50 * SECOND, new EventScript(0), held("same", 1), held("taken", 2), held("gone", 3));
        Path other = record(
                "other",
                900 * SECOND,
                new EventScript(0),
                held("same", 1),
                Observed.expired(Observed.held("taken", 5, 0, List.of(Observed.waiter(1, 0)))));
        try (Comparison comparison = Comparison.open(one, other)) {
            assertThat(comparison.stateAt(SECOND / 2).keys()).isEmpty();
            assertThat(comparison.stateAt(2 * SECOND).keys())
                    .extracting(pair -> pair.key().text(), KeyPair::differences)
                    .containsExactly(
                            tuple("gone", Set.of(KeyPair.Difference.THERE)),
                            tuple("same", Set.of()),
                            tuple(
                                    "taken",
                                    Set.of(
                                            KeyPair.Difference.STATE,
                                            KeyPair.Difference.TOKEN,
                                            KeyPair.Difference.WAITERS)));
            assertThat(comparison.stateAt(3_600 * SECOND).keys()).hasSize(3);
        }
    }

    private static ReportedKey held(String key, long token) {
        return Observed.held(key, token, 0);
    }
}
