package io.ticketing.app.operations.state.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverFrames;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.RelayInfo;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a link reads, writes and copies entries, with nodes that answer when the test lets them. */
class JournalLinkTest {
    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private final Deque<Runnable> timer = new ArrayDeque<>();
    private final List<Node> nodes = new ArrayList<>();
    private final Store store = Store.onCallingThread(() -> 0);
    private String token = "secret";
    private JournalLink link = link(true);

    private JournalLink link(boolean copies) {
        return new JournalLink(
                JournalDepth.JOURNAL_DEPTH_EVERYTHING,
                () -> token.getBytes(StandardCharsets.UTF_8),
                Optional.of(Judges.ofOperator()).filter(_ -> copies),
                (_, task) -> timer.add(task),
                () -> new ClockMapping(0, NOW_MILLIS));
    }

    private final class Node implements ObserverSession, JournalSession {
        final Map<EntryKey, JournalEntry> entries = new LinkedHashMap<>();
        final List<JournalEntry> received = new ArrayList<>();
        final Deque<Runnable> answers = new ArrayDeque<>();
        Welcome welcome = Welcome.newBuilder()
                .setServerId("first")
                .setMode(Mode.MODE_SINGLE)
                .setJournal(JournalInfo.getDefaultInstance())
                .build();
        String acceptedToken = "secret";
        int allowance = Integer.MAX_VALUE;
        long aheadMillis;
        JournalSession.Listener listener;

        Node(HostPort address, JournalEntry... kept) {
            Stream.of(kept).forEach(entry -> entries.put(EntryKey.of(entry), entry));
            nodes.add(this);
            link.attach(address, this);
        }

        Node connect() {
            listener.connected(welcome);
            if (welcome.hasJournal()) {
                send(List.of(), JournalPart.newBuilder().setCompletes(JournalDepth.JOURNAL_DEPTH_RECENT));
                send(entries.values(), JournalPart.newBuilder().setCompletes(JournalDepth.JOURNAL_DEPTH_EVERYTHING));
            }
            return this;
        }

        void send(Collection<JournalEntry> news, JournalPart.Builder part) {
            listener.read(
                    part.setClock(Clock.newBuilder().setWallMillis(NOW_MILLIS + aheadMillis))
                            .addAllEntries(news)
                            .build(),
                    0);
        }

        @Override
        public void readJournal(JournalDepth depth, JournalSession.Listener next) {
            listener = next;
        }

        @Override
        public void writeJournal(WriteJournal write, byte[] proved) {
            List<JournalEntry> written = write.getEntriesList();
            received.addAll(written);
            answers.add(() -> answer(write.getId(), new String(proved, StandardCharsets.UTF_8), written));
        }

        private void answer(long id, String proved, List<JournalEntry> written) {
            JournalReceipt.Builder receipt = JournalReceipt.newBuilder().setId(id);
            List<JournalEntry> taken = new ArrayList<>();
            for (int index = 0; index < written.size(); index++) {
                RefusedEntry.Builder refused = RefusedEntry.newBuilder().setIndex(index);
                if (written.get(index).hasNames()) {
                    // As a node of 0.6.0 does.
                    receipt.addRefused(refused.setReason(EntryRefusal.ENTRY_REFUSAL_MALFORMED));
                } else if (!proved.equals(acceptedToken)) {
                    receipt.addRefused(refused.setReason(EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED)
                            .setText("Wrong token."));
                } else if (allowance-- <= 0) {
                    receipt.addRefused(refused.setReason(EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT));
                } else {
                    taken.add(written.get(index));
                    entries.put(EntryKey.of(written.get(index)), written.get(index));
                }
            }
            listener.answered(receipt.build());
            send(taken, JournalPart.newBuilder());
        }

        @Override
        public void subscribe(ObserverSubscription subscription) {}

        @Override
        public void close() {
            answers.clear();
            listener.disconnected();
        }
    }

    private Node node(JournalEntry... kept) {
        return new Node(new HostPort("node" + nodes.size(), 5325), kept);
    }

    private void settle() {
        while (nodes.stream().anyMatch(node -> !node.answers.isEmpty())) {
            nodes.stream()
                    .flatMap(node -> Stream.ofNullable(node.answers.poll()))
                    .toList()
                    .forEach(Runnable::run);
        }
    }

    private void passASecond() {
        List<Runnable> due = List.copyOf(timer);
        timer.clear();
        due.forEach(Runnable::run);
        settle();
    }

    private static JournalEntry entry(String id, long version) {
        return JournalEntry.newBuilder()
                .setId(id)
                .setWrittenMillis(NOW_MILLIS + version)
                .setIncident(IncidentEntry.getDefaultInstance())
                .build();
    }

    private static JournalEntry[] minutes(int count) {
        return IntStream.range(0, count)
                .mapToObj(minute -> entry("minute" + minute, -minute).toBuilder()
                        .setMinute(MinuteEntry.getDefaultInstance())
                        .build())
                .toArray(JournalEntry[]::new);
    }

    @Test
    void aMonitorThatStandsByTakesNoSeatWithItsNote() {
        Node taken = node().connect();
        Node free = node().connect();
        Node ofBuiltIn = node().connect();
        ofBuiltIn.send(List.of(), JournalPart.newBuilder().setJudge(Judges.builtIn("n2")));
        taken.send(List.of(), JournalPart.newBuilder().setJudge(Judges.ofOperator()));
        assertThat(link.claim(0)).isFalse();

        link.write(List.of(entry("a", 1)));

        assertThat(taken.received).hasSize(1);
        assertThat(free.answers).isEmpty();
        assertThat(ofBuiltIn.answers).isEmpty();
    }

    @Test
    void theNewestVersionOfAllNodesIsRead() {
        node(entry("a", 2), entry("b", 1)).connect();
        node(entry("a", 1), entry("b", 2)).connect();

        assertThat(link.journal().all()).containsExactlyInAnyOrder(entry("a", 2), entry("b", 2));
    }

    @Test
    void whatWasWrittenDuringAnOutageReachesEachNodeOnceInItsLastVersion() {
        List<Node> both = List.of(node(), node());
        link.write(List.of(entry("a", 1)));
        link.write(List.of(entry("a", 2)));
        assertThat(link.deliveryOf(entry("a", 2))).isInstanceOf(JournalLink.Delivery.Pending.class);

        both.forEach(Node::connect);
        settle();

        assertThat(both).allSatisfy(node -> assertThat(node.received).containsExactly(entry("a", 2)));
        assertThat(link.deliveryOf(entry("a", 2))).isInstanceOf(JournalLink.Delivery.Stored.class);
    }

    @Test
    void aWriteWithoutAReceiptIsSentAgainOnTheNextConnection() {
        Node node = node().connect();
        link.write(List.of(entry("a", 1)));

        node.close();
        node.connect();
        settle();

        assertThat(node.entries).containsValue(entry("a", 1));
    }

    @Test
    void aNodeThatHasLostItsDiskGetsEverythingOnceAndNewEntriesFirst() {
        Node full = node(minutes(1_000)).connect();
        Node emptied = node().connect();
        settle();
        emptied.close();
        emptied.entries.clear();
        emptied.received.clear();

        emptied.connect();
        link.write(List.of(entry("new", 1)));
        settle();

        assertThat(emptied.entries).isEqualTo(full.entries);
        assertThat(emptied.received).hasSize(1_001);
        assertThat(emptied.received.indexOf(entry("new", 1))).isEqualTo(JournalRules.MAX_ENTRIES_IN_A_WRITE);
        assertThat(full.received).containsExactly(entry("new", 1));
    }

    @Test
    void onlyAMonitorCopiesWhatANodeLearnsLater() {
        Node leader = node().connect();
        Node follower = node().connect();
        leader.send(List.of(minutes(1)), JournalPart.newBuilder());
        assertThat(follower.received).containsExactly(minutes(1));

        link = link(false);
        node(minutes(1)).connect();
        assertThat(node().connect().received).isEmpty();
    }

    @Test
    void anEntryThatWasTooFrequentIsSentAgainAfterARest() {
        Node node = node().connect();
        node.allowance = 1;
        link.write(List.of(entry("a", 1), entry("b", 1)));
        settle();
        assertThat(node.received).hasSize(2);
        assertThat(link.problem()).isEmpty();

        node.allowance = 1;
        passASecond();

        assertThat(node.entries.values()).containsExactly(entry("a", 1), entry("b", 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unauthorisedEntriesWaitUntilEitherSideHasAnotherToken(boolean isWritersToken) {
        token = "wrong";
        Node node = node().connect();
        node(minutes(1_000)).connect();
        link.write(List.of(entry("a", 1)));
        settle();
        passASecond();
        assertThat(node.received).hasSize(JournalRules.MAX_ENTRIES_IN_A_WRITE + 1);
        assertThat(link.problem()).map(Problem::toString).contains("Wrong token.");
        assertThat(link.deliveryOf(entry("a", 1))).isInstanceOf(JournalLink.Delivery.Refused.class);

        token = isWritersToken ? "secret" : token;
        nodes.forEach(each -> each.acceptedToken = token);
        link.write(List.of(entry("b", 1)));
        settle();

        assertThat(node.entries).hasSize(1_002);
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void anEntryThatWouldBreakTheConnectionIsNotSent() {
        Node node = node().connect();
        JournalEntry huge = entry("x".repeat(ObserverFrames.MAX_REQUEST_BYTES), 1);

        link.write(List.of(huge, entry("a", 1)));

        assertThat(node.received).containsExactly(entry("a", 1));
        assertThat(link.deliveryOf(huge)).isInstanceOf(JournalLink.Delivery.Refused.class);
    }

    @Test
    void aClosedSessionIsNotWaitedForAndNoLongerGivesTheTime() {
        Node closed = node().connect();
        Node other = node();
        other.aheadMillis = 5_000;
        other.connect();
        assertThat(link.journal().clock().wallMillisAt(0)).isEqualTo(NOW_MILLIS);
        link.write(List.of(entry("a", 1)));

        closed.close();
        settle();

        assertThat(link.deliveryOf(entry("a", 1))).isInstanceOf(JournalLink.Delivery.Stored.class);
        assertThat(link.journal().clock().wallMillisAt(0)).isEqualTo(NOW_MILLIS + 5_000);
    }

    @Test
    void theDiagnosisIsTheJudgesEvenIfANodeWithAnotherIsReadLast() {
        Judge judge = Judge.newBuilder().setId("new").build();
        node().connect()
                .send(List.of(diagnosisOf("new")), JournalPart.newBuilder().setJudge(judge));

        node(diagnosisOf("former")).connect();

        assertThat(link.journal().all()).containsExactly(diagnosisOf("new"));
    }

    private static JournalEntry diagnosisOf(String judge) {
        return entry("diagnosis", 1).toBuilder()
                .setDiagnosis(DiagnosisEntry.newBuilder().setJudge(judge))
                .build();
    }

    private Node nodeOfTarget(JournalEntry... kept) {
        if (nodes.isEmpty()) {
            store.dispatch(new Action.TargetChosen(TARGET, false));
            link.feed(store, TARGET);
        }
        return new Node(store.state().nodes().all().getFirst().id(), kept);
    }

    private void tellStoreOf(Node node) {
        HostPort address = store.state().nodes().all().getFirst().id();
        store.dispatch(new Action.Observed(TARGET, address, new Signal.Connected(address, node.welcome)));
        passASecond();
    }

    @Test
    void aConnectionIsUsedOnlyAfterTheStoreHasJudgedIt() {
        Node node = nodeOfTarget(entry("a", 1)).connect();
        link.write(List.of(entry("b", 1)));
        assertThat(store.state().journal().all()).isEmpty();
        assertThat(node.received).isEmpty();

        tellStoreOf(node);

        assertThat(store.state().journal().all()).containsExactlyInAnyOrder(entry("a", 1), entry("b", 1));
    }

    @Test
    void anotherServerAtTheAddressNeitherGivesNorGetsAnEntry() {
        Node chosen = nodeOfTarget(entry("chosen", 1)).connect();
        tellStoreOf(chosen);
        chosen.close();
        link.write(List.of(entry("unsent", 1)));
        Node other = nodeOfTarget(entry("other", 1));
        other.welcome = other.welcome.toBuilder()
                .setServerId("second")
                .setRelay(RelayInfo.getDefaultInstance())
                .build();

        tellStoreOf(other.connect());
        link.write(List.of(entry("about the other", 1)));
        assertThat(other.received).isEmpty();
        assertThat(store.state().journal().all()).isEmpty();

        other.close();
        tellStoreOf(chosen.connect());
        assertThat(chosen.received).containsExactly(entry("unsent", 1));
        assertThat(store.state().journal().all()).containsExactlyInAnyOrder(entry("chosen", 1), entry("unsent", 1));
    }

    @Test
    void theJournalGoesWithTheKeysWhenTheObserverPortIsAnotherServers() {
        tellStoreOf(nodeOfTarget(entry("a", 1)).connect());

        store.dispatch(new Action.PortsDiffer(TARGET, Problem.verbatim("The ports differ.")));
        passASecond();

        assertThat(store.state().journal().all()).isEmpty();
    }

    @Test
    void aNodeThatKnowsNoTableOfNamesCausesNoProblem() {
        Node old = new Node(TARGET.observer()).connect();
        JournalEntry.Builder entry = JournalEntry.newBuilder().setId("id").setWrittenMillis(NOW_MILLIS);
        JournalEntry minute = entry.setMinute(MinuteEntry.getDefaultInstance()).build();

        link.write(List.of(entry.setNames(NamesEntry.getDefaultInstance()).build(), minute));
        old.answers.remove().run();

        assertThat(link.problem()).isEmpty();
        assertThat(old.entries.values()).containsExactly(minute);
    }
}
