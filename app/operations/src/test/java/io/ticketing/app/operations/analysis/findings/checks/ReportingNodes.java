package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A server or a cluster whose statistics and events a test passes through a store into an analysis. */
public final class ReportingNodes {
    final EventScript script = new EventScript(1_000 * Check.SECOND);
    public final List<NodeFigures.Builder> figures = new ArrayList<>();
    long startNanos;

    /** When the nodes last changed their opinion about the leader, if they have since they started. */
    long claimNanos = Long.MIN_VALUE;

    /** The nodes that send nothing. */
    final Set<Integer> frozen = new HashSet<>();

    final List<SignalEntry> sent = new ArrayList<>();

    private final Target target;
    private final Store store = Store.onCallingThread(() -> script.now);
    private final Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);

    public ReportingNodes(int count, boolean isRelay) {
        target = count == 1 ? Target.at(ClusterObservations.client(0)) : ClusterObservations.cluster();
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, script.now));
        store.dispatch(new Action.TargetChosen(target, false));
        for (int slot = 0; slot < count; slot++) {
            Welcome.Builder welcome =
                    ClusterObservations.welcome(slot).toBuilder().setKeepsLocks(true);
            if (count == 1) {
                welcome.setMode(Mode.MODE_SINGLE).clearNodes();
            }
            if (isRelay) {
                welcome.getRelayBuilder()
                        .addAllServers(List.of("a:1", "b:1", "c:1").subList(0, count));
            } else {
                welcome.getLimitsBuilder().setConnections(100);
            }
            send(slot, new Signal.Connected(ClusterObservations.observer(slot), welcome.build()));
            Role inCluster = slot == 0 ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER;
            figures.add(NodeFigures.newBuilder().setRole(count == 1 ? Role.ROLE_SINGLE : inCluster));
        }
    }

    public void send(int slot, Signal signal) {
        sent.add(new SignalEntry(script.now, ClusterObservations.observer(slot), signal));
        store.dispatch(new Action.Observed(target, ClusterObservations.observer(slot), signal));
    }

    /** Begins again and repeats what was sent up to this instant, as a replay does for a jump back. */
    public void replayUntil(long nanos) {
        script.now = sent.getFirst().atNanos();
        store.dispatch(new Action.TargetChosen(target, false));
        for (SignalEntry entry : sent) {
            if (entry.atNanos() <= nanos) {
                script.now = entry.atNanos();
                store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
            }
        }
    }

    public long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(script.now - startNanos);
    }

    /** Sends the script's new events, and then each node's statistics once a second. */
    public void run(int seconds) {
        if (!frozen.contains(0)) {
            send(0, new Signal.Events(script.take(), 0));
        }
        for (int second = 0; second < seconds; second++) {
            script.after(Check.SECOND);
            for (int slot = 0; slot < figures.size(); slot++) {
                if (frozen.contains(slot)) {
                    continue;
                }
                NodeFigures.Builder node = figures.get(slot)
                        .setUptimeMillis(uptimeMillis())
                        .setLeaderClaimMillis(
                                TimeUnit.NANOSECONDS.toMillis(script.now - Math.max(startNanos, claimNanos)));
                node.getClockBuilder()
                        .setMonotonicNanos(script.now)
                        .setWallMillis(ClusterObservations.NOON_MILLIS + TimeUnit.NANOSECONDS.toMillis(script.now));
                send(slot, ClusterObservations.statisticsSignal(node, script.now));
            }
            int source = Math.max(0, store.state().nodes().leadership().slot());
            if (!store.state().link().isLive() && !frozen.contains(source)) {
                send(source, new Signal.Snapshot(List.of(), 0, script.now));
            }
        }
    }

    long lastGapNanos() {
        return store.state().nodes().leadership().changes().getFirst().leaderlessNanos();
    }

    public Assessment assess() {
        var _ = diagnosis();
        return analysis.assess(script.now);
    }

    public List<Incident> incidents() {
        return analysis.incidents();
    }

    public Diagnosis diagnosis() {
        return analysis.diagnoseNow(script.now);
    }

    /** Returns the active findings, each as its severity, its kind and its sentences. */
    public List<String> findings() {
        FindingFormatter formatter = new FindingFormatter(NameTable.EMPTY, new ClockMapping(script.now, 0));
        return diagnosis().active().stream()
                .map(finding -> String.join(
                                " ",
                                finding.severity().id(),
                                finding.kind().id(),
                                formatter.summary(finding),
                                formatter.advice(finding))
                        .replace('\u00a0', ' '))
                .toList();
    }
}
