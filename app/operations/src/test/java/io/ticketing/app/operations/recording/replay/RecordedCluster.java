package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Simulates a console that observes and records a cluster with random behaviour. */
final class RecordedCluster implements AutoCloseable {
    private static final long STEP_NANOS = 37_000_000L;
    /** From this instant on, the last node's state differs from that of the other nodes. */
    private static final long DAMAGED_NANOS = 12 * Observed.SECOND;

    private final Random random;
    private final Recorder recorder;
    private final Target target = new Target(
            "a.rec",
            IntStream.range(0, 3)
                    .mapToObj(ClusterObservations::observer)
                    .map(node -> new Endpoint(node, node))
                    .toList(),
            Tokens.NONE);
    private final Watched watched;
    private final EventScript script;
    private final Map<String, ReportedKey> held = new HashMap<>();
    private long token;
    private long term = 1;
    private int leader;
    private long nowNanos = 5 * Observed.SECOND;
    private long electedNanos = nowNanos;

    /** Collects what the views would show for one copy of the console's state. */
    static final class Watched {
        private final Store store;
        private final AnalysisRequest queries = new AnalysisRequest();
        private final Analysis insights = new Analysis(queries, _ -> 0);
        private final KeyMirror keys = new KeyMirror();
        private final List<ReportedEvent> events = new ArrayList<>();

        /** Starts listening to the state, and selects the key k1 for the timeline. */
        Watched(Store store, LongSupplier nanoTime) {
            this.store = store;
            queries.query(query -> query.withFocus(new Subject.OfKey(Key.of("k1"))));
            store.listen((_, changes) -> keys.apply(changes));
            store.listen(this::note);
            store.listen((state, changes) -> insights.accept(state, changes, nanoTime.getAsLong()));
        }

        private void note(ConsoleState state, Changes changes) {
            if (changes.newServer()) {
                events.clear();
            }
            events.addAll(changes.events());
        }

        Seen at(long nanos) {
            insights.refresh(nanos);
            return new Seen(
                    nanos, store.state().nodes(), Map.copyOf(keys.all()), List.copyOf(events), insights.insight());
        }
    }

    /** Everything that the views show at one instant. */
    record Seen(
            long atNanos,
            Nodes nodes,
            Map<Key, ReportedKey> keys,
            List<ReportedEvent> events,
            InsightSnapshot insight) {}

    /** Creates a cluster that is recorded to this new file. */
    RecordedCluster(long seed, Path file) throws IOException {
        this.random = new Random(seed);
        this.recorder =
                Recorder.create(file, Long.MAX_VALUE, () -> nowNanos, () -> Instant.ofEpochMilli(nowNanos / 1_000_000));
        Store store = Store.onCallingThread(() -> nowNanos);
        this.watched = new Watched(store, () -> nowNanos);
        this.script = new EventScript(nowNanos);
        store.dispatch(new Action.TargetChosen(target, false));
        store.dispatch(new Action.ClientChanged(target, new ConnectionState.Closed()));
    }

    /** Connects to all nodes, with the first node as leader. */
    void begin() throws IOException {
        for (int slot = 0; slot < 3; slot++) {
            receive(slot, connected(slot));
        }
        lead(0);
    }

    private void lead(int slot) throws IOException {
        leader = slot;
        receive(slot, ClusterObservations.statisticsSignal(ClusterObservations.leads(slot, term, token), nowNanos));
        nowNanos += STEP_NANOS;
        receive(slot, new Signal.Snapshot(List.copyOf(held.values()), held.size(), nowNanos));
    }

    /** Advances the time and simulates a random change. */
    void step() throws IOException {
        nowNanos += STEP_NANOS;
        script.now = nowNanos;
        int what = random.nextInt(100);
        if (what < 60) {
            changeKey("k" + random.nextInt(8));
        } else if (what < 95) {
            sendStatistics(random.nextInt(3));
        } else {
            changeLeader();
        }
    }

    private void changeKey(String key) throws IOException {
        ReportedKey before = held.remove(key);
        if (before != null && before.holder() != null) {
            long ended = before.holder().fencingToken();
            script.released(MatrixRow.R2, 1 + ended % 9, ended, 5, key);
            receive(leader, new Signal.Events(script.take(), random.nextInt(40) == 0 ? 3 : 0));
            receive(leader, new Signal.Delta(List.of(), List.of(Key.of(key)), held.size(), token, nowNanos));
        } else {
            token++;
            ReportedKey now = Observed.held(key, token, nowNanos + 30 * Observed.SECOND);
            held.put(key, now);
            script.granted(1 + token % 9, token, key);
            if (random.nextBoolean()) {
                script.queued(10 + token % 80, key);
            }
            receive(leader, new Signal.Events(script.take(), 0));
            receive(leader, new Signal.Delta(List.of(now), List.of(), held.size(), token, nowNanos));
        }
    }

    private void sendStatistics(int slot) throws IOException {
        var figures = slot == leader
                ? ClusterObservations.leads(slot, term, token)
                : ClusterObservations.follows(leader, term, token)
                        .setLeaderClaimMillis((nowNanos - electedNanos) / 1_000_000);
        if (slot == 2 && nowNanos > DAMAGED_NANOS) {
            figures.setStateChecksum(666);
        }
        receive(slot, ClusterObservations.statisticsSignal(figures, nowNanos));
    }

    private void changeLeader() throws IOException {
        int old = leader;
        receive(old, ClusterObservations.lost(old, nowNanos));
        nowNanos += STEP_NANOS;
        term++;
        electedNanos = nowNanos;
        lead((old + 1) % 3);
        nowNanos += STEP_NANOS;
        receive(old, new Signal.Connecting(ClusterObservations.observer(old), 1));
        receive(old, connected(old));
    }

    private static Signal connected(int slot) {
        return new Signal.Connected(
                ClusterObservations.observer(slot),
                ClusterObservations.welcome(slot).toBuilder()
                        .setHeartbeatMillis(1_000)
                        .build());
    }

    private void receive(int slot, Signal signal) throws IOException {
        HostPort node = ClusterObservations.observer(slot);
        recorder.accept(node, signal);
        watched.store.dispatch(new Action.Observed(target, node, signal));
    }

    Seen see() {
        return watched.at(nowNanos);
    }

    @Override
    public void close() throws IOException {
        recorder.close();
    }
}
