package io.ticketing.app.operations.state.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.session.JournalNetwork.Node;
import io.ticketing.app.operations.state.session.JournalNetwork.Program;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import io.ticketing.server.journal.SimulatedJournalNode;
import io.ticketing.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets several monitors and an operator write to a cluster whose clocks, nodes, disks and network fail at random. */
class JournalFaultsTest {
    private static final int FAULTS = 40;
    private static final List<Duration> CLOCKS = List.of(
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofHours(1),
            Duration.ofHours(-1),
            Duration.ofDays(1_000),
            Duration.ofDays(-1_000));

    @Test
    void noEntryIsLostTheLastVersionWinsAndOneJudgeRemains(@TempDir Path disks) {
        Seeds.each(3, random -> {
            try (JournalNetwork network = new JournalNetwork(disks.resolve("run " + random.nextLong()), 3, random)) {
                new Run(network, random).play();
            }
        });
    }

    private static final class Run {
        private final JournalNetwork network;
        private final Random random;
        private final List<Monitor> monitors = new ArrayList<>();
        private final Program console;
        private final List<Reason> reasons = new ArrayList<>();

        private final List<JournalEntry> acknowledged = new ArrayList<>();

        /** The versions that were on no other disk than one that was lost. */
        private final Set<String> burnt = new HashSet<>();

        private boolean isWriting = true;
        private int count;

        /** An explanation, and the process that has seen its release. */
        private record Reason(Key key, SharedReason shared, Node leader, SimulatedJournalNode witness) {}

        private final class Monitor {
            final Judge identity = Judge.newBuilder()
                    .setId(random.nextInt(1_000) + "-" + count++)
                    .setBuiltIn(random.nextBoolean())
                    .build();
            final Program program = network.openMonitor("monitor", identity);
            final Map<String, JournalEntry> pending = new TreeMap<>();
            boolean judges;

            void turn() {
                JournalLink link = program.link();
                pending.values().removeIf(entry -> {
                    boolean isStored = link.deliveryOf(entry) instanceof JournalLink.Delivery.Stored;
                    if (isStored) {
                        acknowledged.add(entry);
                    }
                    return isStored;
                });
                judges = link.claim(network.nowNanos());
                if (!judges) {
                    // What a monitor has not got stored when it gives way is for its successor to say.
                    pending.clear();
                } else if (isWriting) {
                    write(random.nextBoolean() ? "incident " + count++ : "shared " + random.nextInt(3));
                }
            }

            private void write(String id) {
                Journal journal = program.link().journal();
                JournalEntry known = Stream.of(
                                pending.get(id),
                                journal.of(JournalEntry.KindCase.INCIDENT).get(id))
                        .filter(Objects::nonNull)
                        .max(Comparator.comparingLong(JournalRules::versionOf))
                        .orElse(null);
                JournalEntry next = JournalRules.after(
                        known,
                        JournalEntry.newBuilder()
                                .setId(id)
                                .setIncident(IncidentEntry.newBuilder().setFailed(count++)),
                        (journal.hasClock() ? journal.clock() : program.clock()).wallMillisAt(network.nowNanos()));
                assertThat(JournalRules.replaces(next, known)).isTrue();
                pending.put(id, next);
                program.link().write(List.of(next));
            }
        }

        Run(JournalNetwork network, Random random) {
            this.network = network;
            this.random = random;
            console = network.open("console", JournalDepth.JOURNAL_DEPTH_RECENT);
            network.every(
                    Duration.ofMillis(250),
                    () -> reasons.forEach(reason -> reason.shared().advance(network.nowNanos())));
        }

        void play() {
            IntStream.range(0, 3).forEach(_ -> startMonitor());
            for (int step = 0; step < FAULTS; step++) {
                fail();
                if (random.nextInt(3) == 0) {
                    release();
                }
                network.pass(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 500 : 12_000)));
            }
            network.nodes().forEach(Node::start);
            programs().forEach(Program::heal);
            // The judge ends as it is, so that its pending entries must arrive without a new version.
            isWriting = false;
            network.pass(Duration.ofSeconds(45));
            assertOneJudge();
            network.nodes().forEach(node -> assertWhole(readOnly(node)));
        }

        private void startMonitor() {
            Monitor monitor = new Monitor();
            monitors.add(monitor);
            network.every(Duration.ofMillis(1_000 + random.nextInt(20)), () -> {
                if (monitors.contains(monitor)) {
                    monitor.turn();
                }
            });
        }

        private List<Program> programs() {
            return Stream.concat(Stream.of(console), monitors.stream().map(monitor -> monitor.program))
                    .toList();
        }

        private void fail() {
            Node node = Seeds.oneOf(random, network.nodes());
            Program program = Seeds.oneOf(random, programs());
            switch (random.nextInt(12)) {
                case 0, 1 -> node.setClock(Seeds.oneOf(random, CLOCKS));
                case 2 -> program.setClock(Seeds.oneOf(random, CLOCKS));
                case 3 -> node.kill();
                case 4, 5 -> network.nodes().forEach(Node::start);
                case 6 -> loseDisk(node);
                case 7 -> program.cut(node);
                case 8 -> network.nodes().forEach(program::cut);
                case 9 -> {
                    monitors.remove(random.nextInt(monitors.size())).program.close();
                    startMonitor();
                }
                default -> programs().forEach(Program::heal);
            }
        }

        private void loseDisk(Node node) {
            Set<String> alone = versionsOn(node);
            node.loseDisk();
            network.nodes().forEach(other -> alone.removeAll(versionsOn(other)));
            burnt.addAll(alone);
            node.start();
        }

        private static Set<String> versionsOn(Node node) {
            return node.entriesOnDisk().stream().map(Run::nameOf).collect(Collectors.toCollection(HashSet::new));
        }

        private static String nameOf(JournalEntry entry) {
            return entry.getRelease().getConfirmed()
                    ? entry.getRelease().getKey().toStringUtf8()
                    : entry.getId() + " " + JournalRules.versionOf(entry);
        }

        private void release() {
            Node leader = Seeds.oneOf(random, network.nodes());
            if (leader.isUp()) {
                SeenLock lock = new SeenLock(Key.of("order:" + count), ++count);
                leader.process()
                        .seeRelease(lock.key(), lock.fencingToken(), random.nextBoolean() ? "console" : "proxy");
                SharedReason shared = new SharedReason(
                        console.link(),
                        "ann",
                        new ForceReleaseRequest(List.of(lock), "hung", ""),
                        List.of(new ReleaseResult.Attempted(new ReleaseOutcome.Released())),
                        network.nowNanos());
                reasons.add(new Reason(lock.key(), shared, leader, leader.process()));
            }
        }

        private void assertOneJudge() {
            List<Monitor> judges =
                    monitors.stream().filter(monitor -> monitor.judges).toList();
            assertThat(judges).hasSize(1);
            Judge judge = judges.getFirst().identity;
            assertThat(judge.getBuiltIn())
                    .isEqualTo(monitors.stream().allMatch(monitor -> monitor.identity.getBuiltIn()));
            assertThat(judges.getFirst().pending).isEmpty();
            assertThat(network.nodes())
                    .allSatisfy(
                            node -> assertThat(node.process().service().judge().map(Judge::getId))
                                    .contains(judge.getId()));
        }

        private Journal readOnly(Node node) {
            try (Program reader = network.open("reader", JournalDepth.JOURNAL_DEPTH_RECENT)) {
                network.nodes().stream().filter(other -> !other.equals(node)).forEach(reader::cut);
                network.pass(Duration.ofSeconds(2));
                return reader.link().journal();
            }
        }

        private void assertWhole(Journal journal) {
            Map<String, JournalEntry> incidents = journal.of(JournalEntry.KindCase.INCIDENT);
            assertThat(acknowledged)
                    .filteredOn(entry -> !burnt.contains(nameOf(entry))
                            && JournalRules.replaces(entry, incidents.get(entry.getId())))
                    .as("lost or outdated")
                    .isEmpty();
            assertThat(incidents.values())
                    .as("versions that the console lacks")
                    .allMatch(entry -> !JournalRules.replaces(
                            entry,
                            console.link()
                                    .journal()
                                    .of(JournalEntry.KindCase.INCIDENT)
                                    .get(entry.getId())));
            Map<Key, ExplainedRelease> stored = ExplainedRelease.allIn(journal).stream()
                    .collect(Collectors.toMap(ExplainedRelease::key, release -> release));
            for (Reason reason : reasons) {
                assertThat(stored).containsKey(reason.key());
                boolean isPromised = reason.witness().equals(reason.leader().process())
                        || reason.shared().warning().isEmpty();
                if (isPromised && !burnt.contains(reason.key().text())) {
                    assertThat(stored.get(reason.key()).isConfirmed())
                            .as("listed: %s", reason.key())
                            .isTrue();
                }
            }
        }
    }
}
