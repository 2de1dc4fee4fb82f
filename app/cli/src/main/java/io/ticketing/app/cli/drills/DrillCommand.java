package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.connection.SavedServerLookup;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.ConfirmedTransfer;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.reports.ReportJson;
import io.ticketing.app.drills.reports.ReportJunit;
import io.ticketing.app.drills.results.ClientHistoryFile;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.run.Drill;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.client.ClientOptions;
import io.ticketing.history.History;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.Listener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing drill}. */
@CommandLine.Command(
        name = "drill",
        modelTransformer = CertificateOptions.class,
        description = {
            "Test a failover: make a cluster's leader fail under load, and measure what clients see.",
            "The drill starts its own cluster on this machine, unless you use --attach.",
            "With a COMMAND, test your own application: run it through a plan of faults, and check its data.",
            "With --plan alone, repeat a test that the console has saved, and compare the outcomes."
        },
        footer = {
            "  ticketing drill --fault sigkill --report drill.html",
            "  ticketing drill --fault cut-peers --nodes 5",
            "  ticketing drill --fault cut-link --between follower,follower",
            "  ticketing drill --fault slow-network --delay 20ms",
            "  ticketing drill --fault transfer --repeat 5 --json drill.json --junit drill.xml",
            "  ticketing drill --wire 0.3 --reclaim",
            "  ticketing drill --check './app verify' --report drill.html -- ./app run",
            "  ticketing drill --attach 10.0.0.1:5225,10.0.0.2:5225,10.0.0.3:5225"
        })
public final class DrillCommand extends BaseCommand {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(90);

    /**
     * The cluster name under which the console lists this command's results. It differs from the name of the console's
     * own local cluster, whose results are not comparable because that cluster uses another protocol version and a
     * lighter load.
     */
    private static final String LOCAL_NAME = "ticketing drill";

    @Mixin
    private FaultOption fault = new FaultOption();

    @Option(
            names = "--repeat",
            paramLabel = "COUNT",
            defaultValue = "1",
            description = "How many times to run the drill (default: 1).")
    private int repeat;

    @Option(
            names = "--workers",
            paramLabel = "COUNT",
            defaultValue = "16",
            description =
                    "The number of workers that acquire and release keys without pausing (default: ${DEFAULT-VALUE}).")
    private int workers;

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            defaultValue = "8",
            description = "The number of keys that the workers contend for (default: ${DEFAULT-VALUE}).")
    private int keys;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            defaultValue = "" + DrillPlan.AFTER_SECONDS,
            description =
                    "How long the load runs after the fault begins, in seconds. The drill then undoes its own fault"
                            + " (default: ${DEFAULT-VALUE}). With --no-faults, how long COMMAND runs.")
    private int seconds;

    @Option(
            names = "--retry",
            description = "Retry an unanswered acquire with the same owner, as the published 0.3 clients do.")
    private boolean retry;

    @Option(
            names = "--reclaim",
            description =
                    "Use --retry, and start the nodes with the listener option retry=reclaim. Requires --wire 0.3.")
    private boolean reclaim;

    @Option(names = "--yes", description = "Do not ask for confirmation when using --attach with --fault transfer.")
    private boolean yes;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Write the client history (every request and reply) to this file, for \"history check\". With"
                    + " --repeat, only the last run is written.")
    private @Nullable Path history;

    private History checked = History.of(List.of());

    @Mixin
    private ReportFilesOption reports = new ReportFilesOption();

    @Mixin
    private ApplicationOption application = new ApplicationOption();

    @Mixin
    private AttachOption attach = new AttachOption();

    @Mixin
    private LocalClusterOption local = new LocalClusterOption();

    @Mixin
    private TokenOption tokens = new TokenOption();

    @Override
    protected ExitCode run() throws InterruptedException {
        application.checkOptions();
        requirePositive("--seconds", seconds);
        if (application.hasCommand()) {
            return new ApplicationDrillRunner(this, local, reports).run(application.request(local, seconds));
        }
        if (application.hasPlan()) {
            FaultPlan plan = application.planWithoutCommand(local);
            return new PlanRunner(this, reports).run(plan, application.planName(), application.seedOf(plan));
        }
        requirePositive("--repeat", repeat);
        requirePositive("--workers", workers);
        requirePositive("--keys", keys);
        attach.checkOptions();
        if (reclaim && attach.isGiven()) {
            throw usageError(
                    "--reclaim sets an option of the nodes that the drill starts. With --attach, use --retry, and"
                            + " give the nodes' 0.3 listeners the option retry=reclaim.");
        }
        try {
            List<DrillResult> results = attach.isGiven() ? onAttachedCluster() : onLocalCluster();
            print(DrillReportFormatter.TERMINAL.summary(results));
            write(results);
            return codeOf(DrillVerdict.of(results));
        } catch (ConfirmedTransfer.Declined declined) {
            return fail(ExitCode.DECLINED, String.valueOf(declined.getMessage()));
        } catch (IOException cannot) {
            return fail(ExitCode.USAGE, String.valueOf(cannot.getMessage()));
        }
    }

    static ExitCode codeOf(DrillVerdict verdict) {
        return switch (verdict) {
            case SOUND -> ExitCode.OK;
            case UNCHECKED -> ExitCode.UNCHECKED;
            case WRONG -> ExitCode.VIOLATED;
        };
    }

    private void requirePositive(String option, int value) {
        if (value < 1) {
            throw usageError(option + " must be at least 1, not " + value + ".");
        }
    }

    private List<DrillResult> onLocalCluster() throws IOException, InterruptedException {
        ChosenFault chosen = fault.chosen(Fault.SIGKILL, local.nodes());
        Fault what = chosen.fault();
        ClusterPlan plan = planFor(what);
        List<DrillResult> results = new ArrayList<>();
        LocalCluster cluster = local.cluster(plan, new NodeEvents() {});
        Thread atInterrupt = new Thread(() -> end(cluster), "ticketing-stop");
        Runtime.getRuntime().addShutdownHook(atInterrupt);
        try (cluster) {
            if (what.isDiskFault()) {
                cluster.useFaultyDisks();
            }
            cluster.start();
            FaultInjector faults = faultsOf(cluster, what);
            for (int i = 0; i < repeat; i++) {
                cluster.awaitCaughtUp(tokens.observerToken(), CATCH_UP_TIMEOUT);
                ClientOptions clients = plan.clientOptions().withClientToken(tokens.clientToken());
                results.add(drill(clients, plan.observers(), faults, chosen));
            }
        } finally {
            local.cleanUp(plan);
        }
        return results;
    }

    private ClusterPlan planFor(Fault what) {
        ClusterPlan plan = CertificateOptions.applyTo(local.plan(tokens.identity()), serverFlags());
        if (reclaim) {
            plan = reclaiming(plan);
        }
        return what.isNetworkFault() ? plan.withCuts() : plan;
    }

    private ClusterPlan reclaiming(ClusterPlan plan) {
        if (plan.wire() != WireVersion.V0_3) {
            local.cleanUp(plan);
            throw usageError("--reclaim needs workers on wire 0.3, because only that wire has owners; add --wire 0.3.");
        }
        return plan.withOptions(new Listener.Options(Listener.WaitZero.SPECIFICATION, Listener.Retry.RECLAIM));
    }

    private FaultInjector faultsOf(LocalCluster cluster, Fault what) {
        LeadershipTransfers transfers = LeadershipTransfers.forPlan(cluster.plan(), serverFlags());
        return what == Fault.BY_HAND
                ? FaultInjector.byHand(this::promptForFault)
                : new LocalFaults(cluster, transfers::transferFrom);
    }

    /** Stops the nodes and removes their temporary data at Ctrl-C. */
    private void end(LocalCluster cluster) {
        cluster.close();
        local.cleanUp(cluster.plan());
    }

    private List<DrillResult> onAttachedCluster() throws IOException, InterruptedException {
        ChosenFault chosen = fault.chosen(Fault.BY_HAND, local.nodes());
        Fault what = chosen.fault();
        FaultInjector faults = switch (what) {
            case BY_HAND -> FaultInjector.byHand(this::promptForFault);
            case TRANSFER ->
                new ConfirmedTransfer(
                        this::mayTransfer,
                        attach.transfers(serverFlags(), tokens)
                                .withIdentity(attach.target(tokens).identityOr(tokens.identity()))::transferFrom);
            case SIGTERM,
                    SIGKILL,
                    PAUSE,
                    CUT,
                    CUT_PEERS,
                    CUT_SENDING,
                    CUT_HEARING,
                    CUT_CLIENTS,
                    CUT_LINK,
                    SLOW_NETWORK,
                    SLOW_DISK,
                    FULL_DISK ->
                throw usageError("--fault " + what.label()
                        + " works only on a cluster that the drill starts itself, not with"
                        + " --attach. Omit --fault and cause the fault by hand, or use --fault transfer.");
        };
        Target target = requireUnmarked(attach.target(tokens));
        List<DrillResult> results = new ArrayList<>();
        for (int i = 0; i < repeat; i++) {
            results.add(drill(attach.clients(target, tokens), target.observers(), faults, chosen));
        }
        return results;
    }

    private Target requireUnmarked(Target target) {
        SavedServerLookup.requireReadableMarks(this::usageError);
        if (!target.safeguards().equals(Safeguards.NONE)) {
            throw usageError(target.clientText()
                    + " is marked as production or read-only, so the drill will not put load on it. Remove"
                    + " the mark in the console first.");
        }
        return target;
    }

    private void promptForFault(int leaderSlot) {
        errors().line("Node " + leaderSlot + " leads. Cause the fault now, and press Enter at the same moment.");
        var _ = StandardStreams.readLine();
    }

    private boolean mayTransfer(int leaderSlot) {
        if (yes) {
            return true;
        }
        errors().line("Node " + leaderSlot
                + " leads. Hand leadership over to another node? Clients have to wait during the"
                + " handover. Type yes to continue:");
        return "yes".equals(StandardStreams.readLine());
    }

    private DrillResult drill(ClientOptions clients, List<HostPort> observers, FaultInjector faults, ChosenFault what)
            throws IOException, InterruptedException {
        DrillProgressBar bar = new DrillProgressBar(err());
        DrillPlan plan = DrillPlan.of(what, workers, keys, seconds);
        Drill drill = new Drill(
                clients,
                attach.isGiven() ? attach.openTunnel() : SharedTunnel.DIRECT,
                observers,
                tokens.observerToken(),
                faults,
                retry || reclaim ? plan.withRetries() : plan,
                progress -> bar.show(progress, what.fault()));
        DrillResult result = drill.run(calls -> checked = calls);
        bar.end();
        print(DrillReportFormatter.TERMINAL.lines(result));
        textOut().line("");
        saveResult(
                drill.recordOf(result, attach.isGiven() ? attach.target(tokens).clientText() : LOCAL_NAME));
        return result;
    }

    /**
     * Saves the result for the console's list. A CI job may have no writable directory for it, so a failure is only a
     * warning.
     */
    private void saveResult(DrillRecord result) {
        SettingsFile.ofCurrentUser().ifPresent(settings -> {
            DrillResults kept = new DrillResults();
            kept.keepBeside(settings.path());
            kept.add(result);
            kept.problem().ifPresent(problem -> warn(problem.toString()));
        });
    }

    private void print(List<DrillReportFormatter.Line> lines) {
        for (DrillReportFormatter.Line line : lines) {
            textOut().line(String.format("%-31s %s", line.name(), line.value()));
        }
    }

    private void write(List<DrillResult> results) throws IOException {
        reports.write(
                () -> ReportHtml.of(results, Instant.now(), DrillReportFormatter.ENGLISH),
                () -> ReportJson.of(results),
                () -> ReportJunit.of(results));
        if (history != null) {
            try {
                ClientHistoryFile.write(history, checked.operations());
            } catch (IOException full) {
                throw new IOException(
                        history + " cannot be written: " + AppProblem.ofWriting(full) + ". Choose another path.", full);
            }
        }
    }
}
