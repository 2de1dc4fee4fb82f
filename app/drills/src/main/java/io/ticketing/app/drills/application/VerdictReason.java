package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** Explains the verdict on the application in English. */
record VerdictReason(ApplicationRun run) {
    private static final String ADD_A_CHECK = " Pass --check COMMAND to test the application's data.";

    private static final String NO_FAULT =
            " No fault was injected, so the run shows only that the usual work did no harm.";

    String text() {
        return (run.isSpoiltByAccident() ? whySpoilt() : finding() + accident()).strip();
    }

    private String whySpoilt() {
        return accident() + " The run did not end well, but that may follow from the node's failure, so the application"
                + " is not judged. " + (check() + crash()).strip()
                + (run.check().isPresent() || !crash().isEmpty() ? " " : "")
                + "Make sure that the machine has enough memory and disk space, and repeat the drill.";
    }

    private String accident() {
        List<String> accidents = new RunFormatter(run).accidents();
        return accidents.isEmpty()
                ? ""
                : " " + accidents.getLast()
                        + (accidents.size() > 1 ? " Nodes failed " + times(accidents.size()) + " in all." : "");
    }

    private String finding() {
        String reason = switch (run.applicationVerdict()) {
            case PASSED -> check() + (run.hadFaults() ? survival() : NO_FAULT);
            case FAILED -> check() + crash() + overrunSummary() + signs() + firstMistake() + partOfTheFaults();
            case UNCHECKED ->
                check()
                        + crash()
                        + (run.hasEndedWithoutLeader()
                                ? " The cluster had no leader at the end, so the drill could not see whether the workers come back."
                                        + " Repeat the drill, if possible on a less busy machine."
                                : overrunSummary());
            case AT_RISK -> overrunSummary() + survival() + ADD_A_CHECK;
            case NO_RISK_SEEN -> "No client worked past its lease." + survival() + ADD_A_CHECK;
            case INCOMPLETE -> whyIncomplete();
            case NOT_EXERCISED -> (run.mistakes().isEmpty() ? whyNotExercised() : firstMistake()) + crash();
        };
        long missed = run.faults().stream().filter(fault -> !fault.exercised()).count();
        return reason.strip()
                + (missed == 0 || missed == run.faults().size()
                        ? ""
                        : " Not exercised: " + missed + " of " + run.faults().size() + " faults.");
    }

    private String check() {
        return run.check()
                .map(check -> "The check " + RunFormatter.ending(check) + ".")
                .orElse("");
    }

    private String survival() {
        Survival survival = new Survival(run);
        List<String> met = names(survival.met(), survival.lostNodes(), "and");
        return (met.isEmpty() ? "" : " The application survived " + listed(met, "and") + ".")
                + untested()
                + new CoverageFormatter(run).limits();
    }

    private String untested() {
        Survival survival = new Survival(run);
        List<String> spared = names(survival.spared(), survival.otherNodes(), "or");
        return (spared.isEmpty() ? "" : " The run does not show that it survives " + listed(spared, "or") + ".")
                + (survival.spared().contains(Hardship.TAKEN_OVER)
                                && run.setup().plan().isThorough()
                        ? " To test its fencing, let several processes compete for a key with a short lease."
                        : "");
    }

    private static List<String> names(List<Hardship> hardships, List<Integer> nodes, String conjunction) {
        List<String> names =
                new ArrayList<>(hardships.stream().map(VerdictReason::name).toList());
        if (!nodes.isEmpty()) {
            names.add("the loss of "
                    + listed(nodes.stream().map(NodeState::nameOf).toList(), conjunction));
        }
        return names;
    }

    static String name(Hardship hardship) {
        return switch (hardship) {
            case TIMED_OUT -> "an acquire that timed out";
            case BUSY -> "a busy reply";
            case BROKEN_CONNECTION -> "a broken connection";
            case LEASE_ENDED -> "a lease that ended during the work";
            case TAKEN_OVER -> "a second holder during the work";
            case RELEASE_REFUSED -> "a refused release";
            case LOST_REPLY -> "a lost reply";
        };
    }

    static String listed(List<String> parts, String conjunction) {
        return parts.size() == 1
                ? parts.getFirst()
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " " + conjunction + " " + parts.getLast();
    }

    /** Says where else two clients may have used the data at once. */
    private String signs() {
        List<String> refusals = new Survival(run)
                .suspects().stream()
                        .filter(hardship -> hardship != Hardship.TAKEN_OVER)
                        .map(VerdictReason::name)
                        .toList();
        return (run.hasFailedCheck() ? new CoverageFormatter(run).overlapsAfterRelease() : "")
                + (refusals.isEmpty()
                        ? ""
                        : " After " + listed(refusals, "and after")
                                + ", a client rested longer than usual, by about the time of its work. Unless that is"
                                + " its back-off, make sure that it does not work without the lock.");
    }

    /** Says what part the faults can have had in a failed check. */
    private String partOfTheFaults() {
        if (!run.hasFailedCheck()) {
            return "";
        }
        if (run.hadFaults()) {
            return " The drill cannot see what broke the data, or whether the application has a fence. The report"
                    + " lists possible causes, and the command that shows whether the check also fails without any fault.";
        }
        return new RunFormatter(run).lineWithoutFaults(Shell.ANY).isPresent()
                ? " The report has the command that shows whether the check also fails without any fault."
                : " No fault was injected, so look at the usual work, at the check, and at data from earlier runs.";
    }

    private String firstMistake() {
        List<Mistake> mistakes = run.mistakes();
        return mistakes.isEmpty()
                ? ""
                : " " + mistakes.getFirst().sentence()
                        + (mistakes.size() > 1
                                ? " The report lists " + Formats.counted(mistakes.size() - 1L, "more mistake") + "."
                                : "");
    }

    private String whyIncomplete() {
        if (run.command().hasFailed()) {
            return "The check found nothing wrong, but the application " + RunFormatter.ending(run.command()) + "."
                    + firstMistake();
        }
        if (run.hasEndedEarly()) {
            return firstMistake()
                    + " The application ended before all faults had hit it. Let it run until the drill stops it.";
        }
        if (!run.mistakes().isEmpty()) {
            return firstMistake();
        }
        if (run.hasStalled()) {
            return whyStalled();
        }
        return run.hasMissedItsKeys()
                ? "A fault did not hit the keys that the plan names for it. The list of faults has the reason."
                : "The plan could not be played to its end." + untested();
    }

    private String whyStalled() {
        return "No client got a lock after the last fault that hit"
                + run.activity().clients().stream()
                        .flatMap(client -> client.lostGrants().stream())
                        .filter(lost -> lost.leaseEndNanos() > run.endNanos())
                        .findFirst()
                        .map(lost -> ". A lost grant still locked " + RunFormatter.keys(lost.keys())
                                + " at the end, so repeat the drill with a shorter lease.")
                        .orElse(", so the application may hang. It must keep taking locks until the drill stops it.");
    }

    private String crash() {
        return run.command().hasFailed() || run.command().ending() == CommandResult.Ending.NOT_STARTED
                ? " The application " + RunFormatter.ending(run.command()) + "."
                : "";
    }

    private String overrunSummary() {
        List<Overrun> overruns = run.overruns();
        if (overruns.isEmpty()) {
            return "";
        }
        long overlaps = overruns.stream()
                .filter(overrun -> overrun.takeover().isPresent())
                .count();
        String start = " A client worked past its lease " + times(overruns.size());
        if (overlaps == 0) {
            return start + ".";
        }
        return start + (overlaps == overruns.size() ? "" : ", " + times(overlaps)) + " while the key had a new holder.";
    }

    private String whyNotExercised() {
        if (run.activity().clients().isEmpty()) {
            return "No client connected. The application must use the addresses in TICKETING_SERVERS." + wireAdvice();
        }
        if (run.activity().grants() == 0) {
            return "No client got a lock." + (run.activity().acquires() == 0 ? wireAdvice() : "");
        }
        return "No fault hit anything. The application must keep taking locks until the drill stops it.";
    }

    private String wireAdvice() {
        return " The cluster spoke wire " + run.setup().plan().wire().label()
                + "; pass --wire if your client needs the other one.";
    }

    private static String times(long count) {
        return count == 1 ? "once" : Formats.counted(count, "time");
    }
}
