package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Nodes;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Lists every check with the kind of finding that it reports. Use it only on the thread of the diagnosis. */
public final class Checks {

    private final Account account;
    private final NodeAbsences absences;
    private final AnsweringNodes nodes = new AnsweringNodes();

    /** A check with the kind of finding that it reports. */
    public record Step(FindingKind kind, Check check) {}

    public Checks(Account account, NodeAbsences absences) {
        this.account = account;
        this.absences = absences;
    }

    /** Takes the state of the nodes at this instant of the local monotonic clock. */
    public void follow(Nodes present, long nowNanos) {
        nodes.update(present, nowNanos);
    }

    /** Creates the checks in the order of their precedence, and subscribes those of their parts that need single events. */
    public List<Step> steps(BiConsumer<FindingKind, LockListener> listen) {
        BrokenCycles cycles = new BrokenCycles(account);
        ConnectionCuts cuts = new ConnectionCuts();
        listen.accept(FindingKind.DEADLOCK, cycles);
        listen.accept(FindingKind.DEAD_HOLDER, cuts);
        List<Step> steps = Stream.of(
                        new Step(FindingKind.STALLED, new StalledCheck(absences)),
                        new Step(FindingKind.UNREACHABLE, new UnreachableCheck(absences, nodes)),
                        new Step(FindingKind.NO_LEADER, new NoLeaderCheck(absences, nodes)),
                        new Step(FindingKind.NODE_DOWN, new NodeDownCheck(absences, nodes)),
                        new Step(FindingKind.REPLICAS_DIFFER, new ReplicasDifferCheck()),
                        new Step(FindingKind.RESTART, new RestartCheck(account.tracker(), account.patterns())),
                        new Step(FindingKind.RESTART, new GraceCheck()),
                        new Step(FindingKind.OWN_LOCK, new OwnLockCheck()),
                        new Step(FindingKind.ORPHANED_GRANT, new OrphanedGrantCheck(account.tracker())),
                        new Step(FindingKind.DEADLOCK, new ShortDeadlocksCheck(cycles)),
                        new Step(FindingKind.DEADLOCK, new DeadlockCheck()),
                        new Step(FindingKind.LEASE_OVERRUN, new LeaseOverrunCheck(account.patterns())),
                        new Step(FindingKind.LEASE_OVERRUN, new ForcedOverrunCheck(account.patterns())),
                        new Step(FindingKind.UNRELEASED_LOCKS, new UnreleasedLocksCheck()),
                        new Step(FindingKind.DEAD_HOLDER, new DeadHolderCheck(cuts)),
                        new Step(FindingKind.SLOW_DISK, new SlowDiskCheck()),
                        new Step(FindingKind.SLOW_CLIENT, new SlowClientCheck()),
                        new Step(FindingKind.SLOWDOWN, new SlowdownCheck()),
                        new Step(FindingKind.HANGING_HOLDER, new HangingHolderCheck()),
                        new Step(FindingKind.LEAK, new LeakCheck(account.tracker(), account.patterns())),
                        new Step(FindingKind.CAPACITY, new CapacityCheck(account.tracker())),
                        new Step(FindingKind.REFUSED_CONNECTIONS, new RefusedConnectionsCheck()),
                        new Step(FindingKind.HOT_KEY, new HotKeyCheck()),
                        new Step(FindingKind.STARVATION, new StarvationCheck()),
                        new Step(FindingKind.TRAFFIC_CHANGE, new TrafficChangeCheck()),
                        new Step(FindingKind.DEGRADED, new DegradedCheck()))
                .sorted(Comparator.comparing(Step::kind))
                .toList();
        steps.stream()
                .filter(step -> step.check() instanceof LockListener)
                .forEach(step -> listen.accept(step.kind(), (LockListener) step.check()));
        return steps;
    }
}
