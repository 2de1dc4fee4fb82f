package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.TemporaryCluster;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ApplicationClients;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A running local cluster into which faults can be injected, together with the light lock traffic that measures their
 * effect. This class is thread-safe. Methods other than {@link #status} may block for seconds.
 */
final class LabCluster implements FaultInjector, AutoCloseable {
    private static final long TICK_MILLIS = 100;
    private static final int KEPT_INJECTIONS = 200;

    private final TemporaryCluster processes;
    private final ClusterPlan plan;
    private final LocalFaults faults;
    private final RoleLog nodes;
    private final LeaderWatch watch;
    private final SteadyLoad load;
    private final LabControls controls;
    private final LabApplication application;
    private final RepeatingTask ticks;
    private final List<Injection> injections = new ArrayList<>();
    private Optional<Problem> problem = Optional.empty();
    private volatile boolean isClosed;
    private volatile boolean isManualDrillRunning;
    private volatile LabStatus status = LabStatus.NONE;

    /** Starts light, continuous lock traffic on nodes that are already serving. Closing this object stops the nodes. */
    LabCluster(Intent.StartLocalCluster origin, TemporaryCluster processes, DrillResults results) throws IOException {
        this.processes = processes;
        this.plan = processes.cluster().plan();
        this.application = new LabApplication(ApplicationClients.open(plan));
        this.controls =
                new LabControls(origin, plan.clientOptions().identity(), new PlannedFaults(), application.control());
        this.nodes = new RoleLog(plan.size());
        this.faults = new LocalFaults(processes.cluster(), LeadershipTransfers.forPlan(plan)::transferFrom);
        this.watch = LeaderWatch.open(plan.observers(), ObserverToken.NONE, plan.tls(), nodes);
        DrillRecord.Setup setup = DrillRecord.Setup.of(LocalLab.NAME, plan.size(), SteadyLoad.PLAN);
        this.load = new SteadyLoad(
                NettyTicketingClient.open(plan.clientOptions().withoutRetry()),
                nodes,
                result -> results.add(new DrillRecord(
                        System.currentTimeMillis(),
                        nodes.version(),
                        setup,
                        !result.otherFaults().isEmpty(),
                        result)));
        this.ticks = new RepeatingTask(TICK_MILLIS, this::tick);
        tick();
    }

    ClusterPlan plan() {
        return plan;
    }

    LabStatus status() {
        return status;
    }

    LabControls controls() {
        return controls;
    }

    LabApplication application() {
        return application;
    }

    void awaitCaughtUp() throws IOException, InterruptedException {
        processes.awaitCaughtUp();
    }

    /** Sets whether a drill measures the faults that the user injects, so that they do not get a second result. */
    void setManualDrillRunning(boolean isRunning) {
        isManualDrillRunning = isRunning;
    }

    private synchronized void tick() {
        if (!isClosed) {
            long nowNanos = System.nanoTime();
            injections.replaceAll(
                    each -> each.lasts() && faults.active().stream().noneMatch(each.placed()::coincidesWith)
                            ? each.undoneAt(nowNanos)
                            : each);
            load.tick(nowNanos, injections, slot -> node(slot).isRunning());
            status = new LabStatus(
                    plan.observers(),
                    activeFaults(),
                    List.copyOf(injections),
                    load.spans().all(),
                    load.gaps(),
                    processes.cluster().failures(),
                    load.isMeasuring(),
                    problem);
        }
    }

    private List<PlacedFault> activeFaults() {
        Stream<PlacedFault> exited = plan.slots()
                .filter(slot -> !node(slot).isRunning())
                .mapToObj(slot -> PlacedFault.of(Fault.SIGKILL, slot));
        return Stream.concat(faults.active().stream(), exited)
                .distinct()
                .sorted(Comparator.comparingInt(PlacedFault::slot).thenComparing(PlacedFault::fault))
                .toList();
    }

    private LocalNode node(int slot) {
        return processes.cluster().node(slot);
    }

    /** Injects a fault without measuring it, because a drill takes its own measurements. */
    @Override
    public synchronized Injection inject(PlacedFault fault, int leaderSlot) throws IOException {
        injections.add(faults.inject(fault, leaderSlot));
        if (injections.size() > KEPT_INJECTIONS) {
            injections.removeFirst();
        }
        return injections.getLast();
    }

    @Override
    public synchronized void repair() throws IOException, InterruptedException {
        if (!isClosed) {
            faults.repair();
        }
    }

    /** Injects a fault into a node and measures what clients see, as described at {@link Lab#inject}. */
    synchronized void injectAndMeasure(PlacedFault fault) {
        int slot = fault.slot();
        attempt(() -> {
            List<PlacedFault> active = activeFaults();
            if (!active.contains(PlacedFault.of(Fault.SIGKILL, slot))
                    && active.stream().noneMatch(fault::coincidesWith)) {
                nodes.awaitLeader();
                var _ = beginMeasured(fault);
            }
            if (fault.fault() == Fault.SIGTERM) {
                faults.repair(slot);
                node(slot).start();
            }
        });
    }

    private synchronized Injection beginMeasured(PlacedFault fault) throws IOException {
        Injection injection = inject(fault, nodes.leader());
        if (!isManualDrillRunning) {
            load.measure(injection);
        }
        tick();
        return injection;
    }

    synchronized void undo(PlacedFault fault) {
        attempt(() -> faults.undo(fault));
    }

    /** Unlike a click, a plan keeps a node down after {@link Fault#SIGTERM} until it undoes the fault. */
    private final class PlannedFaults implements NodeControl {
        @Override
        public OptionalInt leader() {
            return nodes.leaderAt(System.nanoTime());
        }

        @Override
        public int running() {
            return nodes.runningAt(System.nanoTime());
        }

        @Override
        public long inject(PlacedFault fault) throws IOException {
            synchronized (LabCluster.this) {
                if (isClosed) {
                    throw new ProblemException(AppProblem.of("plan.broken"));
                }
                return beginMeasured(fault).atNanos();
            }
        }

        @Override
        public void undo(PlacedFault fault) throws IOException, InterruptedException {
            synchronized (LabCluster.this) {
                if (!isClosed) {
                    faults.undo(fault);
                    tick();
                }
            }
        }

        @Override
        public boolean isBroken() {
            return isClosed;
        }
    }

    private interface Change {
        void make() throws IOException, InterruptedException;
    }

    private void attempt(Change change) {
        try {
            problem = Optional.empty();
            if (!isClosed) {
                change.make();
            }
        } catch (IOException cannot) {
            problem = Optional.of(Problem.from(cannot));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
        tick();
    }

    @Override
    public void close() {
        ticks.close();
        application.close();
        synchronized (this) {
            isClosed = true;
            load.close();
            watch.close();
            processes.close();
        }
    }
}
