package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PatternCoverage;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.plans.RollCall;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * What happened in one drill for an application. Instants in nanoseconds are values of {@link System#nanoTime}.
 *
 * @param startedAt the wall time at {@code startNanos}, when the application's command was started
 * @param endNanos when the command ended or was stopped
 * @param faults the plan's faults in their order, including those that hit nothing
 * @param roles the nodes' roles over time
 * @param accidents the failures of nodes that no fault caused, in their order
 * @param historyCheck the result of {@link ServiceHistory#check}
 * @param check the result of the user's check; empty if the user gave none
 */
public record ApplicationRun(
        Setup setup,
        Instant startedAt,
        long startNanos,
        long endNanos,
        List<PlayedFault> faults,
        List<RollCall> rollCalls,
        List<PatternCoverage> patterns,
        List<RoleSpan> roles,
        List<NodeAccident> accidents,
        ClientActivity activity,
        Verdict historyCheck,
        CommandResult command,
        Optional<CommandResult> check) {
    public ApplicationRun {
        faults = List.copyOf(faults);
        rollCalls = List.copyOf(rollCalls);
        patterns = List.copyOf(patterns);
        roles = List.copyOf(roles);
        accidents = List.copyOf(accidents);
    }

    /**
     * What is needed to repeat a run.
     *
     * @param planName the plan's file, or "built-in"
     * @param version the version of the nodes
     * @param drillWords the start of a command line that runs a drill with the same cluster and check
     * @param application the application's command
     */
    public record Setup(
            String planName,
            FaultPlan plan,
            long seed,
            String version,
            List<String> drillWords,
            List<String> application) {}

    /** Returns the verdict on the lock service, which is unchecked if no client asked for a lock. */
    public DrillVerdict serviceVerdict() {
        return switch (historyCheck) {
            case Verdict.Broken _ -> DrillVerdict.WRONG;
            case Verdict.GaveUp _ -> DrillVerdict.UNCHECKED;
            case Verdict.Possible _ -> activity.acquires() == 0 ? DrillVerdict.UNCHECKED : DrillVerdict.SOUND;
        };
    }

    /** Returns the verdict on the application, which passes only if its data is right and all its workers came back. */
    public ApplicationVerdict applicationVerdict() {
        return isSpoiltByAccident() ? ApplicationVerdict.UNCHECKED : verdictDespiteAccidents();
    }

    /** Returns whether what went wrong may follow from the accident of a node. No accident excuses wrong data. */
    boolean isSpoiltByAccident() {
        if (firstAccident().isEmpty() || !mistakes().isEmpty()) {
            return false;
        }
        if (activity.grants() > 0 && hasFailedCheck()) {
            return false;
        }
        return switch (verdictDespiteAccidents()) {
            case PASSED, AT_RISK, NO_RISK_SEEN ->
                accidents.stream().anyMatch(accident -> !accident.isRestarted() && accident.atNanos() <= endNanos);
            case FAILED, UNCHECKED, INCOMPLETE, NOT_EXERCISED -> true;
        };
    }

    private Optional<NodeAccident> firstAccident() {
        return accidents.stream().findFirst().filter(accident -> accident.atNanos() <= endNanos);
    }

    boolean hasFailedCheck() {
        return check.filter(CommandResult::hasFailed).isPresent();
    }

    /** Returns whether any fault was injected, even one that hit nothing. */
    boolean hadFaults() {
        return faults.stream().anyMatch(fault -> fault.startNanos().isPresent());
    }

    private ApplicationVerdict verdictDespiteAccidents() {
        if (activity.acquires() == 0) {
            return ApplicationVerdict.NOT_EXERCISED;
        }
        if (check.orElse(command).hasFailed()) {
            return ApplicationVerdict.FAILED;
        }
        if (check.isPresent() && check.get().ending() != CommandResult.Ending.EXITED) {
            return ApplicationVerdict.UNCHECKED;
        }
        if (activity.grants() == 0 || (!faults.isEmpty() && faults.stream().noneMatch(PlayedFault::exercised))) {
            return ApplicationVerdict.NOT_EXERCISED;
        }
        if (hasEndedWithoutLeader() && !command.hasFailed()) {
            return ApplicationVerdict.UNCHECKED;
        }
        if (command.hasFailed()
                || hasEndedEarly()
                || hasStalled()
                || !new MistakeSearch(this).all().isEmpty()
                || new Survival(this).isCutShort()
                || hasMissedItsKeys()) {
            return ApplicationVerdict.INCOMPLETE;
        }
        if (check.isPresent()) {
            return ApplicationVerdict.PASSED;
        }
        return overruns().isEmpty() ? ApplicationVerdict.NO_RISK_SEEN : ApplicationVerdict.AT_RISK;
    }

    /** Returns whether the application still ran after the last fault, but never got a lock again. */
    boolean hasStalled() {
        return command.ending() == CommandResult.Ending.STOPPED
                && faults.stream()
                        .filter(PlayedFault::exercised)
                        .flatMapToLong(fault -> fault.endNanos().stream())
                        .max()
                        .stream()
                        .anyMatch(this::hasNoGrantAfter);
    }

    private boolean hasNoGrantAfter(long nanos) {
        return activity.clients().stream()
                .flatMap(client -> client.holds().stream())
                .noneMatch(hold -> hold.receivedNanos() > nanos);
    }

    boolean hasEndedEarly() {
        return command.ending() == CommandResult.Ending.EXITED
                && (!faults.stream().allMatch(PlayedFault::exercised) || new Survival(this).isCutShort());
    }

    boolean hasEndedWithoutLeader() {
        return lastRollCall().filter(call -> !call.hadLeader()).isPresent();
    }

    /** Returns whether a fault waited in vain for keys that the plan names, which is usually a slip in the plan. */
    boolean hasMissedItsKeys() {
        return faults.stream()
                .anyMatch(fault -> !fault.exercised()
                        && setup.plan().faults().contains(fault.planned())
                        && fault.planned().event().flatMap(ClientEvent::keys).isPresent());
    }

    Optional<RollCall> lastRollCall() {
        return rollCalls.reversed().stream().findFirst();
    }

    /** Returns for how much of a period one of these nodes led. */
    long ledNanos(IntPredicate nodes, long fromNanos, long toNanos) {
        long sum = roles.stream()
                .filter(span -> span.role() == NodeRole.LEADER && nodes.test(span.node()))
                .mapToLong(
                        span -> Math.max(0, Math.min(toNanos, span.toNanos()) - Math.max(fromNanos, span.fromNanos())))
                .sum();
        return Math.min(sum, toNanos - fromNanos);
    }

    /** Returns the mistakes. After the accident of a node, only the workers that were missed before it count. */
    List<Mistake> mistakes() {
        return new MistakeSearch(this)
                .all().stream()
                        .filter(mistake ->
                                firstAccident().stream().allMatch(accident -> showedBefore(mistake, accident)))
                        .toList();
    }

    private boolean showedBefore(Mistake mistake, NodeAccident accident) {
        return rollCalls.reversed().stream()
                .filter(call -> call.hadLeader() && call.untilNanos() < accident.atNanos())
                .limit(1)
                .anyMatch(call -> mistake.client().stream().anyMatch(call.absent()::contains));
    }

    /** Returns the worse of the two verdicts, which decides the exit code. A risk alone does not fail a run. */
    public DrillVerdict verdict() {
        DrillVerdict application = switch (applicationVerdict()) {
            case PASSED, NO_RISK_SEEN, AT_RISK -> DrillVerdict.SOUND;
            case UNCHECKED, INCOMPLETE, NOT_EXERCISED -> DrillVerdict.UNCHECKED;
            case FAILED -> DrillVerdict.WRONG;
        };
        return application.compareTo(serviceVerdict()) > 0 ? application : serviceVerdict();
    }

    List<Violation> violations() {
        return historyCheck instanceof Verdict.Broken(List<Violation> violations) ? violations : List.of();
    }

    List<Overrun> overruns() {
        return Overrun.allIn(activity, endNanos);
    }
}
