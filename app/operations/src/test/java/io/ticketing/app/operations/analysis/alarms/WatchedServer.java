package io.ticketing.app.operations.analysis.alarms;

import static io.ticketing.app.operations.testing.Observed.SECOND;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Simulates a single server or a three-node cluster on virtual time, and feeds the resulting state updates to an
 * analysis.
 */
public final class WatchedServer {
    public static final HostPort CLIENT = new HostPort("10.0.3.1", 5225);
    private static final Target SINGLE = Target.at(CLIENT);

    private final AnalysisRequest request = new AnalysisRequest();
    private final List<Alarm> unreported = new ArrayList<>();
    public final Analysis analysis;
    public long now = 100 * SECOND;
    private final Steps steps = new Steps(() -> now);
    private final EventScript script = new EventScript(now);

    /** Analyses the server as {@code watch --fail-if} does. */
    public WatchedServer() {
        this(request -> Analysis.ofAlarms(
                request, WatchedServer::wallMillis, key -> !key.text().startsWith("other:")));
    }

    private WatchedServer(Function<AnalysisRequest, Analysis> factory) {
        analysis = factory.apply(request);
        analysis.onAlarm(unreported::add);
    }

    /** Analyses the server as the console and {@code diagnose} do. */
    static WatchedServer diagnosed() {
        return new WatchedServer(request -> new Analysis(request, WatchedServer::wallMillis));
    }

    void declare(String prefix, Expectation expected) {
        request.query(query -> query.withDeclared(new DeclaredKeys(List.of(), Map.of(prefix, expected))));
    }

    /** Makes the analysis fail whenever it runs. */
    @SuppressWarnings("NullAway")
    public void breakAnalysis() {
        analysis.onFailure((_, _) -> {});
        request.query(query -> query.withDeclared(null));
    }

    private static long wallMillis(long nanos) {
        return 1_764_590_400_000L + nanos / 1_000_000;
    }

    public void watch(String... thresholds) {
        request.watch(Thresholds.of(thresholds));
    }

    public ClockMapping moment() {
        return new ClockMapping(now, wallMillis(now));
    }

    public ConsoleState state() {
        return steps.state();
    }

    private void reduce(Action action) {
        steps.reduce(action);
        analysis.accept(steps.state(), steps.changes(), now);
    }

    /** Selects a single server that has these keys. */
    public WatchedServer single(ReportedKey... keys) {
        reduce(new Action.TargetChosen(SINGLE, false));
        return back(keys);
    }

    /** Selects a server that does not respond. */
    public WatchedServer unreachable() {
        reduce(new Action.TargetChosen(SINGLE, false));
        return lose();
    }

    /** Selects a server without any result from connecting yet. */
    public WatchedServer chosen() {
        reduce(new Action.TargetChosen(SINGLE, false));
        return this;
    }

    /** Lets the server accept a connection without sending its keys yet. */
    public WatchedServer welcomes() {
        deliver(new Signal.Connecting(SINGLE.observer(), 1));
        deliver(new Signal.Connected(
                SINGLE.observer(), Welcome.newBuilder().setServerId("s").build()));
        return this;
    }

    /** Lets the server reconnect and send these keys. */
    public WatchedServer back(ReportedKey... keys) {
        deliver(new Signal.Connected(
                SINGLE.observer(), Welcome.newBuilder().setServerId("s").build()));
        deliver(new Signal.Snapshot(List.of(keys), keys.length, now));
        return this;
    }

    /** Selects a server that has sent its keys, and whose events are awaited until it {@link #beats}. */
    public void singleWithLateEvents(ReportedKey... keys) {
        chosen().pass(0.25);
        deliver(new Signal.Connected(
                SINGLE.observer(),
                Welcome.newBuilder().setServerId("s").setHeartbeatMillis(1_000).build()));
        deliver(new Signal.Snapshot(List.of(keys), keys.length, now));
    }

    /** Sends a heartbeat in each of the next seconds. */
    public void beats(int seconds) {
        for (int second = 0; second < seconds; second++) {
            pass(1).deliver(new Signal.Delta(List.of(), List.of(), 0, 0, now));
        }
    }

    public WatchedServer lose() {
        deliver(new Signal.Lost(SINGLE.observer(), Problem.verbatim("Nothing listens."), now + SECOND));
        return this;
    }

    public void refuse() {
        reduce(new Action.TargetChosen(SINGLE, false));
        deliver(new Signal.Refused(SINGLE.observer(), Problem.verbatim("The token is wrong.")));
    }

    public void leave() {
        reduce(new Action.TargetLeft());
    }

    public void change(ReportedKey... keys) {
        deliver(new Signal.Delta(List.of(keys), List.of(), keys.length, 1, now));
    }

    public void gone(String key) {
        deliver(new Signal.Delta(List.of(), List.of(Key.of(key)), 0, 1, now));
    }

    /** Returns the builder for further events, set to the current time. */
    public EventScript script() {
        script.now = now;
        return script;
    }

    /** Delivers the new events of {@link #script}, and reports that {@code missed} events were lost before them. */
    public void seen(long missed) {
        deliver(new Signal.Events(script.take(), missed));
    }

    void deliver(Signal signal) {
        reduce(new Action.Observed(SINGLE, signal));
    }

    /** Selects a cluster whose first node is the leader. */
    public WatchedServer cluster() {
        reduce(new Action.TargetChosen(ClusterObservations.cluster(), false));
        for (int slot = 0; slot < 3; slot++) {
            node(slot, ClusterObservations.connected(slot));
        }
        leads(0, 5);
        follows(1, 0, 5);
        follows(2, 0, 5);
        node(0, new Signal.Snapshot(List.of(), 0, now));
        return this;
    }

    public void leads(int slot, long term) {
        figures(slot, ClusterObservations.leads(slot, term, 10));
    }

    public void follows(int slot, int leader, long term) {
        figures(slot, ClusterObservations.follows(leader, term, 10));
    }

    void figures(int slot, NodeFigures.Builder figures) {
        node(slot, ClusterObservations.statisticsSignal(figures, now));
    }

    public void loseNode(int slot) {
        node(slot, ClusterObservations.lost(slot, now));
    }

    void node(int slot, Signal signal) {
        reduce(new Action.Observed(ClusterObservations.cluster(), ClusterObservations.observer(slot), signal));
    }

    /** Advances the time without evaluating the thresholds. */
    public WatchedServer pass(double seconds) {
        now += Math.round(seconds * SECOND);
        return this;
    }

    /** Advances the time with four evaluations per second, and returns the alarms that started or ended. */
    public List<Alarm> evaluateFor(double seconds) {
        long end = now + Math.round(seconds * SECOND);
        List<Alarm> news = new ArrayList<>(evaluate());
        while (now < end) {
            now = Math.min(end, now + SECOND / 4);
            news.addAll(evaluate());
        }
        return news;
    }

    public List<Alarm> evaluate() {
        analysis.refresh(now);
        List<Alarm> news = List.copyOf(unreported);
        unreported.clear();
        return news;
    }

    /** Returns a key with this many waiters, which started to wait now. */
    public ReportedKey waitedFor(String key, int waiters) {
        return Observed.held(
                key,
                5,
                now + 60 * SECOND,
                LongStream.range(0, waiters)
                        .mapToObj(owner -> Observed.waiter(owner, now))
                        .toList());
    }
}
