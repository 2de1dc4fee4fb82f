package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.session.JournalNetwork;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets several monitors diagnose the same hangs, while they restart and the clocks, nodes and links of the journal fail. */
class OneJudgeTest {
    private static final List<String> KEYS = List.of("payment:settle", "report:export");

    private static final int REQUESTS = 120;
    private static final int SECONDS_PER_FAULT = 25;
    private static final List<Duration> CLOCKS = List.of(
            Duration.ZERO, Duration.ofHours(1), Duration.ofHours(-1), Duration.ofDays(400), Duration.ofDays(-3));

    @Test
    @Tag("exhaustive")
    void eachHangIsListedOnceWithItsFailures(@TempDir Path disks) {
        Seeds.each(1, random -> {
            try (JournalNetwork network = new JournalNetwork(disks.resolve("run " + random.nextLong()), 3, random)) {
                new Run(network, random).play();
            }
        });
    }

    private static final class Run {
        private final JournalNetwork network;
        private final Random random;
        private final ScriptedLocks locks = new ScriptedLocks(0);
        private final List<Running> monitors = new ArrayList<>();
        private final List<String> faults = new ArrayList<>();
        private boolean hasFaults;

        /** A monitor has no history, as after a failover, and begins to analyse when it has read the journal. */
        private final class Running {
            final Judge identity = Judge.newBuilder()
                    .setId(Long.toString(random.nextLong()))
                    .setBuiltIn(random.nextBoolean())
                    .build();
            final JournalNetwork.Program program = network.openMonitor("monitor", identity);
            final AtomicReference<Journal> journal = new AtomicReference<>();
            SimulatedMonitor monitor;

            void receive(Signal events, List<Key> gone) {
                if (monitor != null) {
                    List<ReportedKey> keys = List.of(locks.keys());
                    monitor.nowNanos = locks.script.now;
                    monitor.receive(events);
                    monitor.receive(new Signal.Delta(keys, gone, keys.size(), 0, monitor.nowNanos));
                }
            }

            void turn() {
                journal.set(program.link().journal());
                if (monitor != null) {
                    monitor.report(Sight.COMPLETE);
                } else if (journal.get().hasClock()) {
                    monitor = new SimulatedMonitor(locks.script.now, false, IncidentLog::new, journal);
                    monitor.writeThrough(identity, program.link());
                }
            }
        }

        Run(JournalNetwork network, Random random) {
            this.network = network;
            this.random = random;
        }

        void play() {
            IntStream.range(0, 1 + random.nextInt(3)).forEach(_ -> monitors.add(new Running()));
            pass(5);
            KEYS.forEach(this::work);
            // What is usual must have reached the journal.
            pass(120);
            KEYS.forEach(this::hang);
            pass(400);
            hasFaults = false;
            heal();
            pass(600);

            try (JournalNetwork.Program reader = network.open("reader", JournalDepth.JOURNAL_DEPTH_CONCLUSIONS)) {
                network.pass(Duration.ofSeconds(2));
                IncidentList list = IncidentLister.of(reader.link().journal(), network.nowNanos());
                assertThat(list.ended())
                        .as("after %s", faults)
                        .extracting(Finding::subject)
                        .containsExactlyInAnyOrderElementsOf(KEYS);
                assertThat(list.incidents())
                        .as("after %s", faults)
                        .extracting(
                                row -> row.incident().subject(),
                                row -> row.incident().state())
                        .containsExactlyInAnyOrderElementsOf(KEYS.stream()
                                .map(key -> tuple(key, IncidentRecord.State.ENDED))
                                .toList());
                // Without a history, nobody counts the requests of the time in which no monitor ran.
                assertThat(list.incidents()).as("after %s", faults).allSatisfy(row -> {
                    long failed = row.incident().cost().failed();
                    long unseen = TimeUnit.NANOSECONDS.toSeconds(row.incident().unobservedNanos()) / 2;
                    assertThat(failed).isPositive().isLessThanOrEqualTo(REQUESTS);
                    assertThat(failed + unseen).isBetween(REQUESTS - 15L, REQUESTS + 5L);
                });
            }
        }

        /** Trouble between the same hosts would be one incident. */
        private static int holderOf(String key) {
            return 1 + 2 * KEYS.indexOf(key);
        }

        private void work(String key) {
            for (int hold = 0; hold < 40; hold++) {
                locks.hold(holderOf(key), key);
                pass(1);
                release(key);
            }
        }

        private void hang(String key) {
            locks.hold(holderOf(key), key);
            for (int request = 0; request < REQUESTS; request++) {
                // A monitor that lacks the history cannot count what failed before the incident was written.
                hasFaults = (hasFaults && request > 0) || isWritten(key);
                locks.queue(holderOf(key) + 1, key);
                pass(2);
                locks.timeOut(key);
            }
            release(key);
        }

        private boolean isWritten(String key) {
            return monitors.stream()
                    .flatMap(each -> each.program.link().journal().of(JournalEntry.KindCase.INCIDENT).values().stream())
                    .anyMatch(entry -> entry.getIncident().getSubject().equals(key));
        }

        private void release(String key) {
            locks.release(key);
            deliver(List.of(Key.of(key)));
        }

        private void deliver(List<Key> gone) {
            Signal events = new Signal.Events(locks.script.take(), 0);
            monitors.forEach(each -> each.receive(events, gone));
        }

        private void pass(int seconds) {
            for (int second = 0; second < seconds; second++) {
                locks.after(1);
                network.pass(Duration.ofNanos(locks.script.now - network.nowNanos()));
                deliver(List.of());
                monitors.forEach(Running::turn);
                if (TimeUnit.NANOSECONDS.toSeconds(network.nowNanos()) % SECONDS_PER_FAULT == 0) {
                    heal();
                    IntStream.range(0, hasFaults ? 2 : 0).forEach(_ -> fail());
                }
            }
        }

        private void heal() {
            network.nodes().forEach(JournalNetwork.Node::start);
            monitors.forEach(each -> each.program.heal());
        }

        private void fail() {
            int slot = random.nextInt(network.nodes().size());
            int index = random.nextInt(monitors.size());
            JournalNetwork.Node node = network.nodes().get(slot);
            Running monitor = monitors.get(index);
            Duration ahead = Seeds.oneOf(random, CLOCKS);
            String what = switch (random.nextInt(6)) {
                case 0 -> {
                    node.setClock(ahead);
                    yield "node " + slot + " is ahead by " + ahead;
                }
                case 1 -> {
                    monitor.program.setClock(ahead);
                    yield "monitor " + index + " is ahead by " + ahead;
                }
                case 2 -> {
                    node.kill();
                    yield "node " + slot + " dies";
                }
                case 3 -> {
                    network.nodes().forEach(monitor.program::cut);
                    yield "monitor " + index + " is cut off";
                }
                default -> {
                    monitor.program.close();
                    monitors.set(index, new Running());
                    yield "monitor " + index + " restarts";
                }
            };
            faults.add(TimeUnit.NANOSECONDS.toSeconds(network.nowNanos()) + " s: " + what);
        }
    }
}
