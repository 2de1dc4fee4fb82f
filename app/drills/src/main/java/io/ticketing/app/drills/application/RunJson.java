package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PatternCoverage;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.history.Violation;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the report on an application's drill as JSON. Instants are milliseconds since the start of the application,
 * and fencing tokens are strings, because they do not fit the numbers of every JSON parser.
 */
public final class RunJson {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ApplicationRun run;
    private final RunFormatter formatter;
    private final ObjectNode document = JSON.createObjectNode();

    private RunJson(ApplicationRun run) {
        this.run = run;
        this.formatter = new RunFormatter(run);
    }

    public static String of(ApplicationRun run) {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(new RunJson(run).document());
    }

    private ObjectNode document() {
        document.put("verdict", label(run.verdict()));
        service(document.putObject("service"));
        application(document.putObject("application"));
        setup();
        command(run.command(), document.putObject("command"));
        run.check()
                .ifPresentOrElse(check -> command(check, document.putObject("check")), () -> document.putNull("check"));
        ArrayNode faults = document.putArray("faults");
        run.faults().forEach(fault -> fault(fault, faults.addObject()));
        ArrayNode overruns = document.putArray("workPastLease");
        run.overruns().forEach(overrun -> overrun(overrun, overruns.addObject()));
        clients();
        ArrayNode accidents = document.putArray("nodeFailures");
        run.accidents()
                .forEach(accident -> accidents
                        .addObject()
                        .put("node", accident.node())
                        .put("atMillis", at(accident.atNanos()))
                        .put("restarted", accident.isRestarted())
                        .put("sentence", formatter.sentence(accident))
                        .put("output", accident.output()));
        ArrayNode roles = document.putArray("roles");
        run.roles()
                .forEach(span -> roles.addObject()
                        .put("node", span.node())
                        .put("role", label(span.role()))
                        .put("fromMillis", at(span.fromNanos()))
                        .put("toMillis", at(span.toNanos())));
        return document.put("method", RunFormatter.METHOD);
    }

    private void application(ObjectNode json) {
        json.put("verdict", label(run.applicationVerdict())).put("reason", formatter.applicationReason());
        ArrayNode mistakes = json.putArray("mistakes");
        run.mistakes()
                .forEach(mistake -> mistakes.addObject()
                        .put("kind", label(mistake.kind()))
                        .put("client", orNull(mistake.client()))
                        .put(
                                "after",
                                mistake.after()
                                        .map(fault -> fault.planned().label())
                                        .orElse(null))
                        .put("sentence", mistake.sentence()));
        Survival survival = new Survival(run);
        ArrayNode hardships = json.putArray("hardships");
        for (Hardship hardship : survival.met()) {
            ArrayNode clients =
                    hardships.addObject().put("hardship", label(hardship)).putArray("clients");
            run.activity().whoMet(hardship).forEach(client -> clients.add(client.id()));
        }
        survival.lostNodes().forEach(json.putArray("lostNodes")::add);
        Stream.concat(
                        survival.spared().stream().map(RunJson::label),
                        survival.otherNodes().stream().map(node -> "loss-of-" + NodeState.nameOf(node)))
                .forEachOrdered(json.putArray("untested")::add);
        survival.suspects().stream().map(RunJson::label).forEachOrdered(json.putArray("suspects")::add);
        new PossibleCauses(run).sentences().forEach(json.putArray("possibleCauses")::add);
        json.put(
                "commandWithoutFaults",
                formatter.lineWithoutFaults(Shell.local()).orElse(null));
        ArrayNode patterns = json.putArray("patterns");
        run.patterns().forEach(keys -> pattern(keys, patterns.addObject()));
    }

    private void pattern(PatternCoverage keys, ObjectNode json) {
        json.put("pattern", keys.use().pattern().text())
                .put("acquires", keys.use().acquires())
                .put("lastAskedMillis", at(keys.use().lastAskedNanos()))
                .put("rhythm", label(keys.use().rhythm()))
                .put("inUse", keys.isInUse())
                .put("abandoned", keys.isAbandoned())
                .put("leftOut", keys.isLeftOut())
                .put("workMillis", keys.use().work().map(Duration::toMillis).orElse(null))
                .put("stalls", keys.stalls())
                .put(
                        "widestWindowMillis",
                        keys.widestWindow().map(Duration::toMillis).orElse(null));
        json.putObject("afterRelease")
                .put("stalls", keys.afterRelease().stalls())
                .put("overlaps", keys.afterRelease().overlaps())
                .put("pausedOverlaps", keys.afterRelease().pausedOverlaps());
        keys.overlaps().stream().map(Duration::toMillis).forEachOrdered(json.putArray("overlapsMillis")::add);
        CoverageFormatter.faultLabels(keys).forEach(json.putArray("faults")::add);
    }

    private void service(ObjectNode service) {
        service.put("verdict", label(run.serviceVerdict())).put("reason", formatter.serviceReason());
        ArrayNode violations = service.putArray("violations");
        for (Violation violation : run.violations()) {
            ArrayNode evidence = violations
                    .addObject()
                    .put("rule", violation.rule().name().toLowerCase(Locale.ROOT))
                    .put("sentence", violation.sentence())
                    .putArray("evidence");
            DrillReportFormatter.ENGLISH.evidence(violation).lines().forEach(evidence::add);
        }
    }

    private void setup() {
        FaultPlan plan = run.setup().plan();
        document.put("startedAt", run.startedAt().toString())
                .put("durationMillis", at(run.endNanos()))
                .put("version", run.setup().version())
                .put("plan", run.setup().planName())
                .put("seed", Long.toString(run.setup().seed()));
        document.putObject("cluster")
                .put("nodes", plan.nodes())
                .put("wire", plan.wire().label())
                .put(
                        "electionTimeoutMillis",
                        plan.electionTimeout()
                                .map(range -> range.minMillis() + "-" + range.maxMillis())
                                .orElse(null));
        document.putObject("load")
                .put("clients", run.activity().clients().size())
                .put("acquires", run.activity().acquires())
                .put("grants", run.activity().grants())
                .put("omittedWaitsAndHolds", run.activity().omitted());
    }

    private static void command(CommandResult result, ObjectNode json) {
        json.put("command", result.command())
                .put("ending", label(result.ending()))
                .put(
                        "exitCode",
                        result.ending() == CommandResult.Ending.EXITED ? Integer.valueOf(result.exitCode()) : null)
                .put("output", result.output());
    }

    private void fault(PlayedFault fault, ObjectNode json) {
        ArrayNode recoveries = json.put("fault", fault.planned().label())
                .put("afterRelease", fault.planned().isStallAfterRelease())
                .put("exercised", fault.exercised())
                .put("notExercised", fault.notExercised().map(Problem::toString).orElse(null))
                .put("node", orNull(fault.slot()))
                .put("peer", orNull(fault.placed().map(PlacedFault::peer).orElse(OptionalInt.empty())))
                .put(
                        "delayMillis",
                        fault.placed()
                                .flatMap(PlacedFault::delay)
                                .map(Duration::toMillis)
                                .orElse(null))
                .put("client", orNull(fault.client()))
                .put("startMillis", at(fault.startNanos()))
                .put("endMillis", at(fault.endNanos()))
                .putArray("recoveries");
        for (Recovery recovery : Recovery.allFrom(fault, run)) {
            recoveries
                    .addObject()
                    .put("client", recovery.client().id())
                    .put("millis", TimeUnit.NANOSECONDS.toMillis(recovery.nanos()))
                    .put("leaderlessMillis", TimeUnit.NANOSECONDS.toMillis(recovery.leaderlessNanos()))
                    .put("recovered", recovery.isComplete())
                    .put("includesLaterFault", recovery.includesLaterFault());
        }
    }

    private void overrun(Overrun overrun, ObjectNode json) {
        Hold hold = overrun.hold();
        grant(overrun.client(), hold.keys(), hold.token(), json)
                .put("receivedMillis", at(hold.receivedNanos()))
                .put("leaseEndMillis", at(hold.leaseEndNanos()))
                .put("releasedMillis", at(hold.releasedNanos()))
                .putNull("nextGrant");
        overrun.takeover()
                .ifPresent(takeover -> json.putObject("nextGrant")
                        .put("client", orNull(takeover.client()))
                        .put("key", takeover.key().text())
                        .put("token", Long.toUnsignedString(takeover.token()))
                        .put("grantedMillis", at(takeover.atNanos())));
    }

    private void clients() {
        ArrayNode lostGrants = document.putArray("lostGrants");
        ArrayNode clients = document.putArray("clients");
        for (Client client : run.activity().clients()) {
            OptionalLong gap = client.usualGapNanos();
            clients.addObject()
                    .put("id", client.id())
                    .put("program", client.program())
                    .put(
                            "pid",
                            client.pid().isPresent() ? Long.valueOf(client.pid().getAsLong()) : null)
                    .put("usualGapMillis", gap.isPresent() ? Long.valueOf(gap.getAsLong() / 1_000_000) : null);
            for (LostGrant lost : client.lostGrants()) {
                grant(client, lost.keys(), lost.token(), lostGrants.addObject())
                        .put("grantedMillis", at(lost.grantedNanos()))
                        .put("leaseEndMillis", at(lost.leaseEndNanos()));
            }
        }
    }

    private static ObjectNode grant(Client client, List<Key> keys, long token, ObjectNode json) {
        ArrayNode names = json.put("client", client.id()).putArray("keys");
        keys.forEach(key -> names.add(key.text()));
        return json.put("token", Long.toUnsignedString(token));
    }

    private long at(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - run.startNanos());
    }

    private @Nullable Long at(OptionalLong nanos) {
        return nanos.isPresent() ? at(nanos.getAsLong()) : null;
    }

    private static @Nullable Integer orNull(OptionalInt number) {
        return number.isPresent() ? number.getAsInt() : null;
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
