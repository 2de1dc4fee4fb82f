package io.ticketing.app.operations.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordedCluster.Seen;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.testing.Observed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSeekerTest {
    private static final long HOUR_NANOS = 3_600 * Observed.SECOND;
    private static final int STEPS = 1_500;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("slow")
    @Tag("long")
    void seekingRestoresWhatWasSeenInOtherRuns(long seed) throws IOException {
        seekingRestoresWhatWasSeenLive(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 1)
    @Tag("exhaustive")
    void seekingRestoresWhatWasSeenLive(long seed) throws IOException {
        List<Seen> live = record(seed);
        Collections.shuffle(live, new Random(seed));
        try (Recording recording = Recording.open(folder.resolve("a.rec"))) {
            StoreSeeker seeker = new StoreSeeker(recording, HOUR_NANOS);
            RecordedCluster.Watched replayed = new RecordedCluster.Watched(seeker.store(), seeker::nowNanos);
            for (Seen seen : live) {
                go(seeker, seen.atNanos());

                Seen shown = replayed.at(seen.atNanos());
                assertThat(shown.keys()).isEqualTo(seen.keys());
                assertThat(shown.events()).isEqualTo(seen.events());
                assertThat(shown.insight().rows())
                        .hasSameElementsAs(seen.insight().rows());
                assertThat(shown.insight().timeline())
                        .usingRecursiveComparison()
                        .ignoringFields("clients.client")
                        .isEqualTo(seen.insight().timeline());
                // Ignore the fields that the live view has updated since: whether a wait is known to be still open, and
                // the details of clients. Client numbers depend on the order in which clients were first seen.
                assertThat(shown.insight().graph())
                        .usingRecursiveComparison()
                        .ignoringFieldsMatchingRegexes(".*\\.(certain|client|number)")
                        .isEqualTo(seen.insight().graph());
                assertThat(shown.insight().fairness())
                        .usingRecursiveComparison()
                        .ignoringFieldsMatchingRegexes(".*\\.(certain|client|number)")
                        .isEqualTo(seen.insight().fairness());
                assertThat(shown.nodes()).isEqualTo(seen.nodes());
            }
        }
    }

    /** A replay that starts in the middle of a recording lacks only the earlier events. */
    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    @Tag("slow")
    void startingFromAFullStateBlockGivesTheSameKeysAndNodes(long seed) throws IOException {
        List<Seen> live = record(seed);
        Collections.reverse(live);
        try (Recording recording = Recording.open(folder.resolve("a.rec"))) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            RecordedCluster.Watched replayed = new RecordedCluster.Watched(seeker.store(), seeker::nowNanos);
            for (Seen seen : live) {
                go(seeker, seen.atNanos());

                Seen shown = replayed.at(seen.atNanos());
                assertThat(shown.keys()).isEqualTo(seen.keys());
                assertThat(shown.nodes().link()).isEqualTo(seen.nodes().link());
                assertThat(shown.nodes().source()).isEqualTo(seen.nodes().source());
                assertThat(reportsOf(shown.nodes())).isEqualTo(reportsOf(seen.nodes()));
                assertThat(shown.nodes().divergences()).isEqualTo(seen.nodes().divergences());
                assertThat(shown.nodes().leadership().changes())
                        .isEqualTo(seen.nodes().leadership().changes());
            }
        }
    }

    /** Leaves out how far the events have arrived, which a block does not store and a replay learns anew. */
    private static List<List<Object>> reportsOf(Nodes nodes) {
        return nodes.all().stream()
                .map(node -> List.<Object>of(
                        node.endpoint(),
                        node.slot(),
                        node.isDiscovered(),
                        node.link(),
                        node.facts().welcome(),
                        node.facts().figures(),
                        node.facts().roundTripNanos(),
                        node.facts().wallOffsetMillis(),
                        node.facts().keysInAll(),
                        node.facts().rates(),
                        node.facts().statisticsNanos(),
                        node.facts().asOfNanos()))
                .toList();
    }

    private static void go(StoreSeeker seeker, long nanos) {
        boolean hasArrived = false;
        while (!hasArrived) {
            hasArrived = seeker.goTowards(nanos, 100);
        }
    }

    /** Records a few minutes, and returns what the live views showed at several instants. */
    private List<Seen> record(long seed) throws IOException {
        List<Seen> seen = new ArrayList<>();
        try (RecordedCluster live = new RecordedCluster(seed, folder.resolve("a.rec"))) {
            live.begin();
            for (int i = 0; i < STEPS; i++) {
                live.step();
                if (i % 157 == 0) {
                    seen.add(live.see());
                }
            }
        }
        assertThat(seen.getLast().nodes().divergences().all()).isNotEmpty();
        return seen;
    }
}
