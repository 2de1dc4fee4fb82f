package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.ClientActivity.Takeover;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanWriter;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import io.ticketing.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a run into the English sentences that all formats of the report share. Text from the user's programs has its
 * control characters removed, so that it cannot change a terminal or break an XML file.
 */
record RunFormatter(ApplicationRun run) {
    static final String METHOD = "The application connects through a relay, which sees every request and reply. The"
            + " service is judged by the replies that the nodes gave, before a fault lost or delayed them. The relay"
            + " cannot see what a client does with a lock, so it takes the time from a delivered grant to the client's"
            + " first release as work. A lease is counted from the moment when the grant reached the relay, and ends"
            + " slightly earlier on the node. A client's recovery is its longest time without a grant that overlaps"
            + " the fault. It includes the client's own work and its usual wait behind other clients. Times are"
            + " counted from the start of the application. The drill waits for each worker to be served again, and counts"
            + " only the time in which the cluster has a leader against it.";

    static final String ACCIDENTS = "Nodes that failed by themselves";
    static final String WITHOUT_FAULTS = "Does the check also fail without any fault?";
    static final String RESET_FIRST = "Reset your data, and then run:";

    /** A shorter run without faults would say too little. */
    private static final long MIN_CALM_SECONDS = 30;

    private static final int MAX_NAMED = 10;
    private static final Pattern UNPRINTABLE = Pattern.compile("\\e\\[[\\d;?]*\\p{Alpha}|[\\p{C}&&[^\\n\\t]]");

    /** Returns the names and values that say what was tested. */
    Map<String, String> setup() {
        ApplicationRun.Setup setup = run.setup();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("cluster", cluster(setup.plan()));
        lines.put("version", setup.version().isEmpty() ? "unknown" : printable(setup.version()));
        lines.put("command", printable(run.command().command()) + " (" + ending(run.command()) + ")");
        lines.put("load", load(run.activity()));
        lines.put("plan", printable(setup.planName()) + ", seed " + setup.seed());
        return lines;
    }

    private static String cluster(FaultPlan plan) {
        return plan.nodes() + " local nodes, wire " + plan.wire().label() + ", "
                + plan.electionTimeout()
                        .map(range -> "election timeout " + Formats.duration(Duration.ofMillis(range.minMillis()))
                                + " to " + Formats.duration(Duration.ofMillis(range.maxMillis())))
                        .orElse("default election timeout");
    }

    private String load(ClientActivity activity) {
        return Formats.counted(activity.clients().size(), "client") + ", "
                + Formats.counted(activity.acquires(), "acquire") + " and "
                + Formats.counted(activity.grants(), "grant") + " in " + at(run.endNanos());
    }

    String serviceTitle() {
        return switch (run.serviceVerdict()) {
            case SOUND -> "passed";
            case UNCHECKED -> "not checked";
            case WRONG -> "failed";
        };
    }

    String serviceReason() {
        return switch (run.historyCheck()) {
            case Verdict.Broken broken ->
                "No correct lock service could have given these replies. The checker found "
                        + Formats.counted(broken.violations().size(), "violation") + ".";
            case Verdict.GaveUp gaveUp -> "No violation was found, but the check is incomplete: " + gaveUp.reason();
            case Verdict.Possible _ when run.activity().acquires() == 0 -> "No client asked for a lock.";
            case Verdict.Possible possible ->
                "The service lost no lock and granted none twice in "
                        + Formats.counted(possible.operations(), "operation") + ".";
        };
    }

    String applicationTitle() {
        return switch (run.applicationVerdict()) {
            case PASSED -> "passed";
            case FAILED -> "failed";
            case AT_RISK -> "at risk";
            case NO_RISK_SEEN -> "no risk seen";
            case UNCHECKED -> "not checked";
            case INCOMPLETE -> "incomplete";
            case NOT_EXERCISED -> "not exercised";
        };
    }

    String applicationReason() {
        return new VerdictReason(run).text();
    }

    List<String> mistakes() {
        return run.mistakes().stream().map(Mistake::sentence).toList();
    }

    List<String> accidents() {
        return run.accidents().stream().map(this::sentence).toList();
    }

    List<String> accidentsWithOutput() {
        return run.accidents().stream()
                .map(accident -> sentence(accident)
                        + (accident.output().isEmpty() ? "" : " Its last output was: " + printable(accident.output())))
                .toList();
    }

    String sentence(NodeAccident accident) {
        return accident.sentence(" at " + at(accident.atNanos()));
    }

    /** Returns the command line for an equally long run without faults, if the check failed in a disturbed run. */
    Optional<String> lineWithoutFaults(Shell shell) {
        if (run.applicationVerdict() != ApplicationVerdict.FAILED
                || !run.hasFailedCheck()
                || (!run.hadFaults() && run.accidents().isEmpty())) {
            return Optional.empty();
        }
        long seconds = Math.max(MIN_CALM_SECONDS, TimeUnit.NANOSECONDS.toSeconds(run.endNanos() - run.startNanos()));
        return Optional.of(printable(shell.line(Stream.of(
                        run.setup().drillWords(),
                        List.of("--no-faults", "--seconds", Long.toString(seconds), "--"),
                        run.setup().application())
                .flatMap(List::stream)
                .toList())));
    }

    /** Returns a sentence for each hardship that has happened, with the clients that it reached. */
    List<String> hardships() {
        return new Survival(run)
                .met().stream()
                        .map(hardship -> {
                            List<String> ids = run.activity().whoMet(hardship).stream()
                                    .map(client -> Integer.toString(client.id()))
                                    .toList();
                            return (ids.size() > MAX_NAMED
                                            ? ids.size() + " clients"
                                            : (ids.size() == 1 ? "Client " : "Clients ")
                                                    + VerdictReason.listed(ids, "and"))
                                    + " had " + VerdictReason.name(hardship) + ".";
                        })
                        .toList();
    }

    static String ending(CommandResult result) {
        return switch (result.ending()) {
            case EXITED -> "exited with code " + result.exitCode();
            case STOPPED -> "was stopped by the drill";
            case NOT_STARTED -> "could not be started";
        };
    }

    /** Returns the node with its delay, the link or the client that the fault was injected into, or empty text if it was never injected. */
    static String target(PlayedFault fault) {
        if (fault.placed().isPresent()) {
            PlacedFault placed = fault.placed().get();
            return placed.target()
                    + placed.delay()
                            .map(delay -> " +" + Formats.measured(delay))
                            .orElse("");
        }
        if (fault.client().isPresent()) {
            return "client " + fault.client().getAsInt();
        }
        return fault.startNanos().isPresent() ? "clients" : "";
    }

    /** Returns when the fault began and was undone, or empty text if it was never injected. */
    String period(PlayedFault fault) {
        if (fault.startNanos().isEmpty()) {
            return "";
        }
        long startNanos = fault.startNanos().getAsLong();
        String from = at(startNanos);
        String to = at(fault.endNanos().orElse(startNanos));
        return from.equals(to) ? "at " + from : from + " to " + to;
    }

    /** Returns what the fault was aimed at, and why it was not exercised or else its slowest recovery. */
    String outcome(PlayedFault fault) {
        return aim(fault.planned()) + result(fault);
    }

    /** Returns what a plan needs to play the fault again, beyond its name. */
    private static String aim(PlannedFault planned) {
        String keys = planned.event()
                .flatMap(ClientEvent::keys)
                .map(KeyPattern::shown)
                .orElse("");
        String moment = planned.action() instanceof PlannedFault.OnClient action
                        && action.moment().isPresent()
                ? " at " + PlanWriter.percent(action.moment().getAsDouble())
                : planned.isStallAfterRelease() ? " after the release" : "";
        return keys.isEmpty() && moment.isEmpty() ? "" : (keys + moment).strip() + "; ";
    }

    private String result(PlayedFault fault) {
        return fault.notExercised()
                .map(reason -> "not exercised: " + printable(reason.toString()))
                .orElseGet(() -> Recovery.allFrom(fault, run).stream()
                        .max(Comparator.comparingLong(Recovery::nanos))
                        .map(RunFormatter::slowest)
                        .orElse("exercised, recovery not measured"));
    }

    private static String slowest(Recovery recovery) {
        String client = "client " + recovery.client().id();
        String later = recovery.includesLaterFault() ? ", including a later fault" : "";
        String leaderless = recovery.leaderlessNanos() > 0
                ? ", " + Formats.duration(recovery.leaderlessNanos()) + " of it without a known leader"
                : "";
        return recovery.isComplete()
                ? "slowest recovery " + Formats.duration(recovery.nanos()) + " (" + client + leaderless + later + ")"
                : client + " got no further grant in " + Formats.duration(recovery.nanos()) + leaderless;
    }

    static String recovery(Recovery recovery) {
        return (recovery.isComplete() ? "" : "over ") + Formats.duration(recovery.nanos());
    }

    static String name(Client client) {
        List<String> details = new ArrayList<>();
        if (!client.program().isEmpty()) {
            details.add(KeyText.escaped(client.program()));
        }
        details.add(client.pid().isPresent() ? "pid " + client.pid().getAsLong() : "process unknown");
        return "Client " + client.id() + " (" + String.join(", ", details) + ")";
    }

    String sentence(Overrun overrun) {
        Hold hold = overrun.hold();
        String start = name(overrun.client()) + " got " + keys(hold.keys()) + " with token "
                + Long.toUnsignedString(hold.token()) + " at " + at(hold.receivedNanos()) + ". Its lease ended at "
                + at(hold.leaseEndNanos());
        // The lease ends slightly earlier on the node than the relay can tell.
        long lateNanos = overrun.untilNanos() - hold.leaseEndNanos();
        String release = overrun.isReleased()
                ? ", and it sent the release "
                        + (lateNanos > 0 ? Formats.duration(lateNanos) + " later. " : "at about that time. ")
                : ", and no release reached the relay. ";
        return start + release + overrun.takeover().map(this::sentence).orElse("Nobody else got the key in that time.");
    }

    private String sentence(Takeover takeover) {
        String taker =
                takeover.client().isPresent() ? "Client " + takeover.client().getAsInt() : "Another client";
        return taker + " was granted " + takeover.key() + " with token " + Long.toUnsignedString(takeover.token())
                + " at " + at(takeover.atNanos()) + ".";
    }

    /** Returns a sentence for each lost grant, in the order of time. */
    List<String> lostGrants() {
        return run.activity().clients().stream()
                .flatMap(client -> client.lostGrants().stream().map(lost -> Map.entry(client, lost)))
                .sorted(Comparator.comparingLong(entry -> entry.getValue().grantedNanos()))
                .map(entry -> sentence(entry.getKey(), entry.getValue()))
                .toList();
    }

    private String sentence(Client client, LostGrant lost) {
        return name(client) + " never received the grant of " + keys(lost.keys()) + " with token "
                + Long.toUnsignedString(lost.token()) + " at " + at(lost.grantedNanos()) + ". Its lease ran until "
                + at(lost.leaseEndNanos()) + ".";
    }

    static String withEvidence(Violation violation) {
        return violation.sentence() + "\n" + DrillReportFormatter.ENGLISH.evidence(violation);
    }

    /** Returns the first entries of a list, followed by a note on how many were left out. */
    static List<String> first(int max, List<String> sentences) {
        if (sentences.size() <= max) {
            return sentences;
        }
        List<String> shown = new ArrayList<>(sentences.subList(0, max));
        shown.add("The JSON report lists " + (sentences.size() - max) + " more.");
        return shown;
    }

    /** Formats an instant as the time since the start of the application. */
    String at(long nanos) {
        return Formats.sinceStart(100 * Math.round((nanos - run.startNanos()) / 1e8));
    }

    static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("").stripTrailing();
    }

    static String keys(List<Key> keys) {
        return keys.stream().map(KeyText::escaped).collect(Collectors.joining(" + "));
    }
}
