package io.ticketing.app.operations.state.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.session.JournalNetwork.Node;
import io.ticketing.app.operations.state.session.JournalNetwork.Program;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NoteEntry;
import io.ticketing.observer.proto.UsualEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what links and real nodes do together about wrong clocks, old entries and other services. */
class JournalNetworkTest {
    private static final Duration MOMENT = Duration.ofSeconds(2);
    private static final Duration YEARS = Duration.ofDays(1_000);

    private JournalNetwork network;
    private List<Node> nodes;

    @BeforeEach
    void start(@TempDir Path disks) {
        network = new JournalNetwork(disks, 3, new Random(1));
        nodes = network.nodes();
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private Program monitor() {
        Program monitor = network.openMonitor("monitor", Judges.ofOperator());
        network.pass(MOMENT);
        return monitor;
    }

    private Journal read() {
        try (Program reader = network.open("reader", JournalDepth.JOURNAL_DEPTH_EVERYTHING)) {
            network.pass(MOMENT);
            return reader.link().journal();
        }
    }

    private JournalEntry.Builder incident(String id, Duration ahead) {
        return JournalEntry.newBuilder()
                .setId(id)
                .setWrittenMillis(network.trueMillis() + ahead.toMillis())
                .setIncident(IncidentEntry.getDefaultInstance());
    }

    private Duration aheadFor(Program reader) {
        network.pass(MOMENT);
        return Duration.ofMillis(
                reader.link().journal().clock().wallMillisAt(network.nowNanos()) - network.trueMillis());
    }

    @Test
    void theClockIsTheMedianThenTheCloserOfTwoAndFollowsACorrection() {
        nodes.get(0).setClock(YEARS);
        Program reader = network.open("reader", JournalDepth.JOURNAL_DEPTH_RECENT);
        reader.setClock(YEARS);
        assertThat(aheadFor(reader)).isZero();

        reader.setClock(Duration.ofHours(1));
        nodes.get(1).kill();
        nodes.get(0).setClock(YEARS.negated());
        assertThat(aheadFor(reader)).isZero();

        nodes.get(2).kill();
        nodes.get(0).setClock(YEARS);
        assertThat(aheadFor(reader)).isEqualTo(YEARS);
        nodes.get(0).setClock(Duration.ZERO);
        assertThat(aheadFor(reader)).isZero();
    }

    @Test
    void aNoteReachesANodeThatWasDownWithItsSenderAndSurvivesARestart() {
        Node late = nodes.getLast();
        late.kill();
        try (Program console = network.open("console", JournalDepth.JOURNAL_DEPTH_RECENT)) {
            console.link()
                    .write(List.of(incident("note", Duration.ZERO)
                            .setNote(NoteEntry.newBuilder().setText("on it"))
                            .build()));
            network.pass(MOMENT);
        }
        late.start();
        monitor().close();
        nodes.forEach(Node::kill);
        late.start();

        assertThat(read().all()
                        .map(entry -> entry.getSender().getHost() + ": "
                                + entry.getNote().getText()))
                .containsExactly("console: on it");
    }

    @Test
    void aReaderKnowsTheJudgeAsSoonAsANodeHasSentItsConclusions() {
        assertThat(monitor().link().claim(network.nowNanos())).isTrue();
        network.pass(MOMENT);

        JournalLink reader =
                network.open("reader", JournalDepth.JOURNAL_DEPTH_CONCLUSIONS).link();
        while (!reader.journal().hasClock()) {
            network.pass(Duration.ofMillis(1));
        }

        assertThat(reader.journal().judge()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(longs = {-1_000, 0, 1_000})
    void aCopyExpiresWithItsOriginalWhateverItsDateAndDoesNotComeBack(long aheadDays) {
        Program monitor = monitor();
        monitor.link().write(List.of(incident("a", Duration.ofDays(aheadDays)).build()));
        network.pass(MOMENT);
        for (Node node : nodes) {
            network.skip(Duration.ofDays(9));
            node.loseDisk();
            node.start();
            network.pass(MOMENT);
            assertThat(node.entriesOnDisk()).extracting(JournalEntry::getId).containsExactly("a");
        }

        network.skip(Duration.ofDays(3));
        assertThat(read().all()).isEmpty();

        nodes.getFirst().loseDisk();
        nodes.getFirst().start();
        assertThat(read().all()).isEmpty();
        assertThat(monitor.link().journal().all()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void whatAMonitorBringsToEmptyNodesStaysOpenOnlyInItsOwnService(long service) {
        JournalEntry usual = incident("usual", Duration.ZERO)
                .setUsual(UsualEntry.getDefaultInstance())
                .build();
        monitor().link().write(List.of(incident("a", Duration.ZERO).build(), usual));
        network.pass(MOMENT);

        nodes.forEach(Node::loseDisk);
        nodes.forEach(node -> node.handTo(service));
        nodes.forEach(Node::start);
        network.pass(MOMENT);

        Journal journal = read();
        assertThat(journal.of(JournalEntry.KindCase.INCIDENT)
                                .get("a")
                                .getIncident()
                                .getEndedMillis()
                        == 0)
                .isEqualTo(service == 1);
        assertThat(journal.find(EntryKey.of(usual)).isPresent()).isEqualTo(service == 1);
    }
}
