package io.ticketing.app.drills.application;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.faults.clients.ApplicationClients;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanClock;
import io.ticketing.app.drills.plans.PlanPlayer;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.plans.PlayedPlan;
import io.ticketing.app.drills.run.RoleLog;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.history.Verdict;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the user's application against a local cluster, plays a plan's faults, and runs the user's check. */
public final class ApplicationDrill {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Request request;
    private final LocalCluster cluster;
    private final LocalFaults faults;
    private final Progress progress;

    /**
     * What the user asked for.
     *
     * @param planName the plan's file, or "built-in"
     * @param command the application's program and its arguments
     * @param check a command line for the shell
     * @param leadTime how long the application runs before the plan is played
     * @param drillWords the start of a command line that runs a drill with the same cluster and check
     */
    public record Request(
            String planName,
            FaultPlan plan,
            long seed,
            List<String> command,
            Optional<String> check,
            Duration leadTime,
            List<String> drillWords) {
        public Request {
            command = List.copyOf(command);
            drillWords = List.copyOf(drillWords);
        }

        /** Returns the cluster's configuration with the election timeout and the network that the plan needs. */
        public ClusterPlan appliedTo(ClusterPlan cluster) {
            ClusterPlan timed = cluster.withNodeFlags(plan.nodeFlags());
            return hasNodeFault(Fault::isNetworkFault) ? timed.withCuts() : timed;
        }

        private boolean hasNodeFault(Predicate<Fault> kind) {
            return plan.faults().stream()
                    .anyMatch(fault -> fault.action() instanceof PlannedFault.OnNode node && kind.test(node.fault()));
        }
    }

    /** Is told what happens while the drill runs. */
    public interface Progress {
        /** Called before the application starts, with the addresses that it gets. */
        void onStart(String addresses);

        /** Called with each piece of the application's output, on a separate thread. */
        void onOutput(String text);

        /** Called when a fault is over, or was given up. */
        void onFault(PlayedFault fault);

        /** Called when a node has failed although no fault hit it. */
        void onAccident(NodeAccident accident);

        /** Called before the check starts. */
        void onCheck();
    }

    /** Creates a drill on a cluster that has not been started. The caller closes the cluster. */
    public ApplicationDrill(Request request, LocalCluster cluster, LocalFaults.Transfer transfer, Progress progress) {
        this.request = request;
        this.cluster = cluster;
        this.faults = new LocalFaults(cluster, transfer);
        this.progress = progress;
    }

    /**
     * Starts the cluster and runs the drill. The application has been told to end when this method returns or throws.
     *
     * @throws IOException with a message for the user, if the cluster or the application cannot be started
     */
    public ApplicationRun run(ObserverToken token) throws IOException, InterruptedException {
        if (request.hasNodeFault(Fault::isDiskFault)) {
            cluster.useFaultyDisks();
        }
        cluster.start();
        int leader = cluster.awaitCaughtUp(token, CATCH_UP_TIMEOUT);
        RoleLog roles = new RoleLog(cluster.plan().size());
        ServiceHistory history = new ServiceHistory();
        try (LeaderWatch _ = LeaderWatch.open(
                        cluster.plan().observers(), token, cluster.plan().tls(), roles);
                ApplicationClients clients = ApplicationClients.open(cluster.plan(), history)) {
            return run(clients, leaderLast(clients.addresses(), leader), roles, history);
        }
    }

    /** A client that tries only its first address must not get through by luck. */
    static String leaderLast(List<HostPort> addresses, int leader) {
        return IntStream.rangeClosed(1, addresses.size())
                .mapToObj(step ->
                        addresses.get((leader + step) % addresses.size()).toString())
                .collect(Collectors.joining(","));
    }

    private ApplicationRun run(ApplicationClients clients, String addresses, RoleLog roles, ServiceHistory history)
            throws IOException, InterruptedException {
        DrillNodes nodes = new DrillNodes(cluster, faults, roles, progress::onAccident);
        Map<String, String> variables = Map.of(
                "TICKETING_SERVERS",
                addresses,
                IdentityFingerprint.VARIABLE,
                cluster.plan().fingerprint().toString());
        progress.onStart(addresses);
        Instant startedAt = Instant.now();
        long startNanos = System.nanoTime();
        try (UserProgram application = start(variables)) {
            clients.allowPausing(application.handle());
            while (application.isRunning()
                    && !nodes.isBroken()
                    && System.nanoTime() - startNanos < request.leadTime().toNanos()) {
                application.await(POLL);
                nodes.tend();
            }
            PlayedPlan played = new PlanPlayer(
                            request.plan(),
                            request.seed(),
                            nodes,
                            clients.control(),
                            PlanClock.SYSTEM,
                            application::isRunning,
                            progress::onFault)
                    .play();
            // Once the application is stopped, a worker that hung looks like one that has ended.
            ClientActivity activity = clients.activity();
            long endNanos = System.nanoTime();
            CommandResult command = application.finish();
            // The locks that the check takes are not part of the record.
            List<RoleSpan> spans = roles.spans();
            Verdict historyCheck = history.check();
            nodes.tend();
            Optional<CommandResult> check = check(variables);
            nodes.tend();
            return new ApplicationRun(
                    new ApplicationRun.Setup(
                            request.planName(),
                            request.plan(),
                            request.seed(),
                            roles.version(),
                            request.drillWords(),
                            request.command()),
                    startedAt,
                    startNanos,
                    endNanos,
                    played.faults(),
                    played.rollCalls(),
                    played.patterns(),
                    spans,
                    nodes.accidents(),
                    activity,
                    historyCheck,
                    command,
                    check);
        }
    }

    private UserProgram start(Map<String, String> variables) throws IOException {
        try {
            return UserProgram.start(request.command(), variables, progress::onOutput);
        } catch (NoSuchFileException missing) {
            throw new ProblemException(
                    AppProblem.of("drill.noprogram", request.command().getFirst()));
        }
    }

    private Optional<CommandResult> check(Map<String, String> variables) throws InterruptedException {
        if (request.check().isEmpty()) {
            return Optional.empty();
        }
        progress.onCheck();
        return Optional.of(UserCheck.run(request.check().get(), variables, UserCheck.TIMEOUT));
    }
}
