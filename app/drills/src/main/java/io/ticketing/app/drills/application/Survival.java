package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an application has been through in a run, and what it was spared. */
record Survival(ApplicationRun run) {
    List<Hardship> met() {
        return Stream.of(Hardship.values())
                .filter(hardship -> !run.activity().whoMet(hardship).isEmpty())
                .toList();
    }

    List<Hardship> spared() {
        return Stream.of(Hardship.values())
                .filter(hardship -> run.activity().whoMet(hardship).isEmpty())
                .toList();
    }

    /** Returns the nodes without which all workers were served. */
    List<Integer> lostNodes() {
        return nodes(true);
    }

    List<Integer> otherNodes() {
        return nodes(false);
    }

    private List<Integer> nodes(boolean isSurvived) {
        return IntStream.range(0, run.setup().plan().nodes())
                .filter(node -> wasServedWithout(OptionalInt.of(node)) == isSurvived)
                .boxed()
                .toList();
    }

    private boolean wasServedWithout(OptionalInt node) {
        if (run.setup().plan().isThorough()) {
            return run.rollCalls().stream()
                    .anyMatch(call -> call.lostNode().equals(node)
                            && call.hadLeader()
                            && call.absent().isEmpty());
        }
        List<Client> workers = run.activity().workers();
        return !workers.isEmpty()
                && run.faults().stream()
                        .filter(fault -> fault.slot().equals(node)
                                && fault.planned().action() instanceof PlannedFault.OnNode action
                                && (action.fault().halts() || action.fault() == Fault.CUT))
                        .anyMatch(fault -> workers.stream().allMatch(worker -> wasServedDuring(fault, worker)));
    }

    private static boolean wasServedDuring(PlayedFault fault, Client worker) {
        return worker.waits().stream()
                .anyMatch(wait -> wait.outcome() == WaitOutcome.GRANTED
                        && wait.startNanos() > fault.startNanos().orElseThrow()
                        && wait.endNanos().orElseThrow() <= fault.endNanos().orElseThrow());
    }

    /** Returns whether a thorough plan has left out something that can happen to every application. */
    boolean isCutShort() {
        return run.setup().plan().isThorough()
                && (!otherNodes().isEmpty() || !spared().stream().allMatch(Hardship::dependsOnApplication));
    }

    /** Returns the hardships at which two clients may have worked at once, if the check has failed. */
    List<Hardship> suspects() {
        return met().stream()
                .filter(_ -> run.hasFailedCheck())
                .filter(hardship -> switch (hardship) {
                    case TAKEN_OVER -> true;
                    case TIMED_OUT, BUSY ->
                        run.activity().whoMet(hardship).stream()
                                .anyMatch(client -> new Rests(client).suggestWorkAfter(hardship));
                    case BROKEN_CONNECTION, LEASE_ENDED, RELEASE_REFUSED, LOST_REPLY -> false;
                })
                .toList();
    }
}
