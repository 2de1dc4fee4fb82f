package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.Thresholds;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTotals;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.recording.SignalEntry;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Effect;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A run that a test scripts step by step, on the simulated service of the stories. Its {@linkplain Actor clients} use
 * the real lock table, and a real {@link Analysis} observes it. Durations are in seconds. The checks run once a second,
 * so a test stays a second or two away from a limit of time.
 */
public final class Scene {
    private final VirtualTime time = new VirtualTime();
    private final Dice dice = new Dice(1);
    private AnalysisRequest request = new AnalysisRequest();
    private Analysis analysis = new Analysis(request, _ -> 0);
    private final Analysis first = analysis;
    private Monitored monitored;
    private final Service service;
    private final Store store;
    private Observer observer;
    private List<SignalEntry> kept;
    private long observedNanos = time.nowNanos();
    private int hosts;
    private UnaryOperator<ReportedEvent> reporting = UnaryOperator.identity();
    private UnaryOperator<NodeFigures.Builder> figures = UnaryOperator.identity();

    /** Starts a single server that keeps its locks through a restart. */
    public Scene() {
        this(1, LockLimits.DEFAULT, true);
    }

    private Scene(int nodes, LockLimits limits, boolean keepsLocks) {
        service = new Service(new Setup(nodes, WireVersion.V0_3, limits, keepsLocks, false, false), time, dice);
        store = Store.onCallingThread(() -> observedNanos);
        var _ = store.listen((state, changes) -> {
            if (monitored == null) {
                analysis.accept(state, changes, observedNanos);
            } else {
                monitored.accept(state, changes, observedNanos);
            }
        });
    }

    /** Makes the analysis a monitor's, which writes a journal. Call this before time passes. */
    public Monitored monitor() {
        monitored = new Monitored(analysis);
        return monitored;
    }

    /** Does the same for a test that brings all its analyses itself, and lets one of them write. */
    public Monitored monitorWithOwnAnalyses() {
        monitor().leave(analysis);
        monitored.setMonitor(null);
        return monitored;
    }

    /** From now on, shows a new analysis without a table of names, which starts from the journal and so much history. */
    public Analysis arrive(double historySeconds, boolean hasJournalAtFirst) {
        request = new AnalysisRequest();
        analysis = monitored.arrive(request, historySeconds, hasJournalAtFirst);
        return analysis;
    }

    /** Returns the findings of the analysis that has seen everything. */
    public Findings findingsOfFirst() {
        var _ = first.diagnoseNow(time.nowNanos());
        return new Findings(first.assess(time.nowNanos()));
    }

    public static Scene ofCluster() {
        return new Scene(3, LockLimits.DEFAULT, true);
    }

    public static Scene withoutDataDirectory() {
        return new Scene(1, LockLimits.DEFAULT, false);
    }

    public static Scene withLimits(int keys, int waitersPerKey) {
        LockLimits usual = LockLimits.DEFAULT;
        return new Scene(
                1,
                new LockLimits(
                        waitersPerKey, usual.waiters(), keys, usual.connections(), usual.pipelinedPerConnection()),
                true);
    }

    /** Starts a client on a host of its own. The first host is 10.0.3.1. */
    public Actor client() {
        hosts++;
        Host host = new Host("10.0." + (3 + hosts / 250) + "." + hosts % 250, dice);
        long ownerBase = dice.bits();
        return new Actor(() -> new Program(
                service,
                time,
                dice,
                new Program.Identity(
                        host, WireVersion.V0_3, Program.Library.OURS, ownerBase ^ dice.count(0, 1 << 30))));
    }

    /** Starts a client on a host of its own, which alternates between two connections. */
    public Actor publishedClient() {
        return publishedClientOn("10.0.3." + ++hosts);
    }

    public Actor publishedClientOn(String address) {
        Program.Identity identity =
                new Program.Identity(new Host(address, dice), WireVersion.V0_3, Program.Library.PUBLISHED, dice.bits());
        return new Actor(() -> new Program(service, time, dice, identity));
    }

    /** Returns a person at a console on a host of its own. */
    public Actor person() {
        Host host = new Host("10.0.2.1", dice);
        long ownerBase = HandOwners.source(new Random(1)).getAsLong();
        return new Actor(() -> new Program(
                service, time, dice, new Program.Identity(host, WireVersion.V0_3, Program.Library.OURS, ownerBase)));
    }

    public List<Actor> clients(int count) {
        return Stream.generate(this::client).limit(count).toList();
    }

    /** Lets new clients wait patiently for a key, which they release at once. */
    public void queue(int clients, String key) {
        clients(clients).forEach(client -> client.hold(key, 0.1));
    }

    /** Runs the action now and then at this interval, with the number of the round. */
    public void times(int rounds, double everySeconds, IntConsumer action) {
        for (int round = 0; round < rounds; round++) {
            action.accept(round);
            run(everySeconds);
        }
    }

    /** Shows the analysis ten ordinary holds, and returns the client that made them. */
    public Actor usuallyHeld(String key, double seconds) {
        Actor client = client();
        times(10, seconds + 1, _ -> client.hold(key, seconds));
        return client;
    }

    public long nowNanos() {
        return time.nowNanos();
    }

    /** Runs the action once this much time has passed. */
    public void after(double seconds, Runnable action) {
        time.after(seconds, action);
    }

    /** Lets time pass. The observation begins with the first call. */
    public void run(double seconds) {
        if (observer == null) {
            observer = new Observer(service, time, Sampling.HISTORY, dice);
            observedNanos = time.nowNanos();
            store.dispatch(new Action.TargetChosen(observer.target(), false));
        }
        runUnobserved(seconds);
        for (SignalEntry entry : observer.signals()) {
            observedNanos = entry.atNanos();
            Signal signal = entry.signal() instanceof Signal.Events batch
                    ? new Signal.Events(batch.events().stream().map(reporting).toList(), batch.missed())
                    : withFigures(entry.signal());
            store.dispatch(new Action.Observed(observer.target(), entry.node(), signal));
        }
        if (kept != null) {
            kept.addAll(observer.signals());
        }
        observer.signals().clear();
    }

    private Signal withFigures(Signal signal) {
        return signal instanceof Signal.Figures report
                ? new Signal.Figures(figures.apply(report.figures().toBuilder()).build(), report.asOfNanos())
                : signal;
    }

    /** Changes each report of statistics from now on, to tell what the simulated service does not know. */
    public void reportFigures(UnaryOperator<NodeFigures.Builder> change) {
        figures = change;
    }

    /** Keeps what the observer sees from now on, for {@link #record}. */
    public Scene recorded() {
        kept = new ArrayList<>();
        return this;
    }

    public void record(Path file) throws IOException {
        Run.record(kept, file);
    }

    /** Returns what the observer has seen since {@link #recorded}. */
    public List<SignalEntry> kept() {
        return kept;
    }

    /** Lets time pass before the observation begins. */
    public void runUnobserved(double seconds) {
        long endNanos = time.nowNanos() + VirtualTime.nanos(seconds);
        // The clock stops at its last timer.
        time.after(seconds, () -> {});
        time.runUntil(() -> endNanos);
    }

    /** Changes each event from now on, to report what the simulated service does not know. */
    public void reportAs(UnaryOperator<ReportedEvent> change) {
        reporting = change;
    }

    public void restart(double downSeconds) {
        service.restart(downSeconds);
    }

    /** Restarts the single server, which then grants nothing for this long. */
    public void crash(double downSeconds, double graceSeconds) {
        service.restart(downSeconds);
        time.after(downSeconds, () -> {
            long endNanos = time.nowNanos() + VirtualTime.nanos(graceSeconds);
            service.serving().orElseThrow().loop().grantNothingUntil(endNanos);
        });
        long upNanos = time.nowNanos() + VirtualTime.nanos(downSeconds);
        long endNanos = upNanos + VirtualTime.nanos(graceSeconds);
        reportFigures(report -> observedNanos < upNanos
                ? report
                : report.setGraceMillis(Math.max(0, (endNanos - observedNanos) / 1_000_000)));
    }

    public void failOver(double electionSeconds) {
        Node next = service.followers().getFirst();
        service.stepDown();
        time.after(electionSeconds, () -> service.elect(next));
    }

    public void killFollower() {
        service.kill(service.followers().getLast());
    }

    public void damageFollower() {
        service.followers().getLast().hasDamagedReplica = true;
    }

    /** Cuts the observer off from the server or the leader, or lets it back. Clients are not affected. */
    public void setReachable(boolean isReachable) {
        service.leader().route = isReachable ? Node.Route.OPEN : Node.Route.REFUSED;
    }

    /** Loses the reply of the next grant, and breaks its connection. */
    public void loseNextGrant() {
        AtomicBoolean isDue = new AtomicBoolean(true);
        service.loseReplies(reply -> reply instanceof Effect.Granted && isDue.getAndSet(false));
    }

    /** Replaces the table of names with one row. */
    public void declare(String pattern, Expectation expected) {
        request.query(query ->
                query.withDeclared(new DeclaredKeys(List.of(), Map.of(), Map.of(new KeyPattern(pattern), expected))));
    }

    public void declare(String pattern, KeyUse use) {
        declare(pattern, Expectation.of(use));
    }

    public void declareHold(String pattern, long seconds) {
        declare(pattern, Expectation.ofHold(Duration.ofSeconds(seconds)));
    }

    public void declare(NameTable names) {
        request.query(query -> query.withDeclared(names.declared()));
    }

    /** Returns the open incidents, the worst first. */
    public List<Incident> incidents() {
        return analysis.incidents();
    }

    public void watch(String threshold) {
        request.watch(Thresholds.of(threshold));
    }

    public Assessment assess() {
        var _ = analysis.diagnoseNow(time.nowNanos());
        return analysis.assess(time.nowNanos());
    }

    /** Returns what the views would show. */
    public InsightSnapshot insight() {
        var _ = assess();
        return analysis.insight();
    }

    public List<Alarm> alarms() {
        var _ = assess();
        return analysis.alarms().current();
    }

    public List<PatternTotals> patternTotals() {
        return analysis.patternTotals(time.nowNanos());
    }

    public PatternSummary pattern(String text) {
        return assess().patterns().stream()
                .filter(summary -> summary.pattern().text().equals(text))
                .findFirst()
                .orElseThrow();
    }

    /** Returns what the details of this key show as normal for it. */
    public KeyProfile profileOf(String key) {
        request.query(query -> query.withSelected(Optional.of(Key.of(key))));
        analysis.refresh(time.nowNanos());
        return analysis.insight().selected().profile();
    }

    public Findings findings() {
        return new Findings(assess());
    }

    /** Makes the lock that a client has taken last the console's own. */
    public void adopt(Actor operator) {
        adoptAs("", operator);
    }

    /** Does the same as {@link #adopt}, for the actor of a demonstration who has this name. */
    public void adoptAs(String name, Actor operator) {
        Ticket ticket = operator.lastTaken();
        long owner =
                name.isEmpty() ? 0 : store.keys().holder(ticket.keys().first()).owner();
        store.dispatch(new Action.RequestStarted(
                RequestEntry.acquire(ticket.token(), ticket.keys().first(), 0, 600, owner, observedNanos)
                        .withOrigin(origin -> origin.asActor(name))));
        store.dispatch(new Action.RequestEnded(
                ticket.token(), new RequestStatus.Granted(ticket.token(), true), observedNanos));
    }

    /** Hands the operator's lock back to the operator, as the console's Keep does, but slowly enough to be seen. */
    public void keep(Actor operator) {
        Ticket old = operator.lastTaken();
        long id = old.token() + 1;
        store.dispatch(
                new Action.RequestStarted(RequestEntry.acquire(id, old.keys().first(), 10, 600, 0, observedNanos)));
        operator.take(old.keys().first().text());
        run(1.5);
        confirmRelease(operator);
        operator.release();
        runUnobserved(0.01);
        store.dispatch(
                new Action.RequestEnded(id, new RequestStatus.Granted(operator.lastToken(), true), observedNanos));
    }

    /** Gives the journal the explanation of a release of this actor's last lock. */
    public void explainRelease(Actor holder, String reason, boolean isConfirmed) {
        Ticket ticket = holder.lastTaken();
        JournalEntry entry = JournalEntry.newBuilder()
                .setId("release")
                .setWrittenMillis(1)
                .setSender(EntrySender.newBuilder().setHost("10.0.0.5"))
                .setRelease(ExplainedRelease.entryOf(ticket.keys().first(), ticket.token(), "ann", reason)
                        .setConfirmed(isConfirmed))
                .build();
        store.dispatch(new Action.JournalRead(
                observer.target(), Journal.of(new ClockMapping(observedNanos, 1), List.of(entry))));
    }

    /** Delivers the reply to the console's release of that lock, of which the observer knows nothing yet. */
    public void confirmRelease(Actor operator) {
        Ticket ticket = operator.lastTaken();
        store.dispatch(new Action.RequestStarted(RequestEntry.release(
                0, RequestEntry.Kind.RELEASE, ticket.keys().first(), ticket.token(), "", observedNanos)));
        store.dispatch(new Action.RequestEnded(
                0, new RequestStatus.Released(new RequestStatus.NextHolder.NotYetKnown()), observedNanos));
    }
}
