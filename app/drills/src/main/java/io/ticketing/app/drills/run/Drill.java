package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.operations.analysis.TestTraffic;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.history.History;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs one failover drill: it starts lock traffic, injects a fault into the cluster, keeps the traffic running, and
 * measures what the clients saw. Use it from one thread; interrupting that thread stops the drill.
 */
public final class Drill {
    private static final long STEP_MILLIS = 100;
    private static final long PROBE_MILLIS = 50;
    private static final Duration FIRST_GRANT_TIMEOUT = Duration.ofSeconds(30);

    private final ClientOptions cluster;
    private final SharedTunnel tunnel;
    private final List<HostPort> observers;
    private final ObserverToken observerToken;
    private final FaultInjector faults;
    private final DrillPlan plan;
    private final Consumer<DrillProgress> progress;
    private final RoleLog nodes;
    private final RecentGaps gaps = new RecentGaps();
    private volatile DrillPhase phase = DrillPhase.LOAD;
    private volatile Optional<Injection> begun = Optional.empty();

    /**
     * Prepares a drill on a running cluster.
     *
     * @param cluster the client addresses of all nodes, with their tokens and TLS settings
     * @param tunnel the way to the nodes, which the caller keeps open during the drill
     * @param observers the observer addresses of the nodes, in slot order
     * @param progress called every tenth of a second, by one thread at a time
     */
    public Drill(
            ClientOptions cluster,
            SharedTunnel tunnel,
            List<HostPort> observers,
            ObserverToken observerToken,
            FaultInjector faults,
            DrillPlan plan,
            Consumer<DrillProgress> progress) {
        this.cluster = cluster;
        this.tunnel = tunnel;
        this.observers = observers;
        this.observerToken = observerToken;
        this.faults = faults;
        this.plan = plan;
        this.progress = progress;
        this.nodes = new RoleLog(observers.size());
    }

    /**
     * Runs the drill.
     *
     * @throws IOException with a message for the user, if the drill cannot be run
     */
    public DrillResult run() throws IOException, InterruptedException {
        return run(_ -> {});
    }

    /**
     * Runs the drill and passes the recorded requests and replies, which it has checked for violations, to
     * {@code checked}. They are too many to be part of the result.
     */
    public DrillResult run(Consumer<History> checked) throws IOException, InterruptedException {
        return run("", checked);
    }

    private DrillResult run(String keyTag, Consumer<History> checked) throws IOException, InterruptedException {
        Optional<Problem> noRoute = tunnel.awaitClientRoute(cluster.addresses());
        if (noRoute.isPresent()) {
            throw new ProblemException(noRoute.get());
        }
        // The drill can do without the observer ports, so it only waits for their logins.
        var _ = tunnel.awaitObserverRoute(observers);
        try (LeaderWatch _ = LeaderWatch.open(observers, tunnel.observerRoute(), observerToken, cluster.tls(), nodes);
                NettyTicketingClient once = NettyTicketingClient.open(cluster.withoutRetry(), tunnel.clientRoute());
                NettyTicketingClient queueClient = NettyTicketingClient.open(cluster, tunnel.clientRoute());
                RepeatingTask _ = probeLeader(queueClient, keyTag)) {
            Random random = new Random();
            QueueProbe queue = new QueueProbe(queueClient, QueueProbe.BETWEEN, keyTag, random);
            Load load = new Load(plan, once, random, keyTag, gaps);
            DrillResult result = underLoad(load, queue);
            checked.accept(load.history());
            return result;
        }
    }

    /** Runs the drill as {@link TestTraffic}, for which this process raises no findings. */
    DrillResult runAsTestTraffic() throws IOException, InterruptedException {
        return run(TestTraffic.KEY_TAG, _ -> {});
    }

    private RepeatingTask probeLeader(NettyTicketingClient client, String keyTag) {
        LeaderProbe probe =
                new LeaderProbe(client, keyTag, cluster.addresses(), slot -> nodes.onAnswer(slot, System.nanoTime()));
        return new RepeatingTask(PROBE_MILLIS, () -> {
            if (nodes.needsProbe()) {
                probe.run();
            }
        });
    }

    /**
     * Adds the time, the servers' version, this cluster name and the drill's parameters to a result, so that the result
     * can be stored.
     */
    public DrillRecord recordOf(DrillResult result, String clusterName) {
        return new DrillRecord(
                System.currentTimeMillis(),
                nodes.version(),
                DrillRecord.Setup.of(clusterName, observers.size(), plan),
                false,
                result);
    }

    private DrillResult underLoad(Load load, QueueProbe queue) throws IOException, InterruptedException {
        Injection injection;
        QueueProbe.Order order;
        long undoneNanos;
        long endNanos;
        try (load;
                RepeatingTask _ = new RepeatingTask(
                        STEP_MILLIS,
                        () -> progress.accept(new DrillProgress(phase, load.grants(), begun, gaps.all())))) {
            load.start();
            load.awaitFirstGrant(FIRST_GRANT_TIMEOUT);
            nodes.awaitLeader();
            sleep(plan.before());
            queue.queueUp();
            phase = plan.fault() == Fault.BY_HAND ? DrillPhase.WAITING : DrillPhase.FAULT;
            injection = inject(nodes.leader());
            begun = Optional.of(injection);
            phase = DrillPhase.FAULT;
            sleep(plan.after());
            faults.repair();
            long repairedNanos = System.nanoTime();
            if (plan.fault().isUndone()) {
                injection = injection.undoneAt(repairedNanos);
                begun = Optional.of(injection);
                phase = DrillPhase.UNDONE;
                sleep(plan.undone());
            }
            endNanos = System.nanoTime();
            undoneNanos = plan.fault().isUndone() ? repairedNanos : endNanos;
            phase = DrillPhase.CHECKING;
            order = queue.serve();
        }
        endIfStopped();
        return new Measurements(load.history(), load.counts(), undoneNanos, endNanos, injection, nodes.changes())
                .result(order);
    }

    private Injection inject(int leader) throws IOException, InterruptedException {
        List<Integer> followers = IntStream.range(0, observers.size())
                .filter(slot -> slot != leader)
                .boxed()
                .toList();
        PlacedFault fault = plan.chosen().placements(NodeChoice.Roles.of(leader, followers)).stream()
                .findFirst()
                .orElseThrow(() -> new ProblemException(AppProblem.of("drill.oneend", NodeState.nameOf(leader))));
        return faults.inject(fault, leader);
    }

    /**
     * Throws if the drill was stopped. A stopped drill does not wait for the last replies, so its record of requests
     * and replies may be incomplete.
     */
    private static void endIfStopped() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }
}
