package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.MonitorOrders;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.Unreachable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.inspect.NamesOption;
import io.ticketing.app.cli.inspect.RecordingFile;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.log.LogSetup;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.app.operations.platform.process.HangUps;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.SettingType;
import io.ticketing.server.metrics.HttpPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing monitor}. */
@CommandLine.Command(
        name = "monitor",
        description = {
            "Diagnose a server all the time, and pass its incidents and findings on to Prometheus.",
            "It prints a line when a finding begins, changes its severity or ends. It cannot change a lock, and runs"
                    + " until Ctrl-C or SIGTERM. See docs/monitoring.md."
        },
        footer = {
            "  ticketing monitor --metrics 9474",
            "  ticketing monitor --server db7,db8,db9 --metrics 0.0.0.0:9474 --names names.yaml",
            "  ticketing monitor monday.rec --incidents"
        })
public final class MonitorCommand extends BaseCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A recording to replay instead of watching a server. The command then exits, with code 12 if it"
                            + " has printed an incident, a warning or a critical finding.")
    private @Nullable Path file;

    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--metrics",
            paramLabel = "[HOST:]PORT",
            description = "Serve /metrics and /findings at this address, over plain HTTP. They name keys and clients. A"
                    + " port without a host listens on loopback (default: no port).")
    private String metrics = "off";

    @Mixin
    private MonitorTokenOption monitorToken = new MonitorTokenOption();

    @Mixin
    private NamesOption names = new NamesOption();

    @Option(
            names = "--link",
            paramLabel = "LINK",
            description = "The server as your consoles reach it, for the links in alerts, such as ticketing://prod-eu"
                    + " for a saved server (default: the addresses of its nodes).")
    private @Nullable String link;

    @Option(
            names = "--incidents",
            description = "Print a line when an incident begins, changes or ends, instead of the findings. These lines"
                    + " are worth a page.")
    private boolean incidents;

    @Option(names = "--json", description = "Print one JSON object for each line.")
    private boolean json;

    @Option(
            names = MonitorOrders.OPTION,
            hidden = true,
            description = "Work for the server that has started this process.")
    private boolean isBuiltIn;

    private final Judge identity = Judges.ofOperator();
    private volatile boolean isStopped;

    /** The links to the server's addresses, which the thread of the HTTP port reads too. */
    private volatile ConsoleLinks ownLinks = _ -> "";

    @Override
    protected ExitCode run() throws InterruptedException {
        EnglishLocale.makeDefault();
        if (isBuiltIn) {
            return BuiltInMonitor.run(errors());
        }
        MonitorLog log =
                incidents ? new IncidentLog(new Printer(out(), json)) : new FindingLog(new Printer(out(), json));
        return file == null ? watch(log) : replay(file, log);
    }

    private ExitCode replay(Path recorded, MonitorLog log) {
        RecordingFile.refuseServer(server, this);
        Stream.of("--metrics", "--link", "--monitor-token-file")
                .filter(this::isGiven)
                .findFirst()
                .ifPresent(option -> {
                    throw usageError(option + " needs a server. Leave it out to replay a recording.");
                });
        return RecordingFile.read(recorded, this, recording -> {
            recording.requireNodes();
            Target target = StoreSeeker.targetOf(recording);
            MonitorReplay replay = new MonitorReplay(names.orThoseOf(recording), log);
            boolean wouldAlert = replay.play(recording, SavedThresholds.ofCurrentUser(target, this::warn));
            if (replay.hasFailed()) {
                String why = "An internal error may have hidden a problem. Please report it with the log.";
                if (!wouldAlert) {
                    return fail(ExitCode.BUG, why);
                }
                warn(why);
            }
            if (incidents) {
                errors().line("ticketing: " + replay.conclusion(recording));
            }
            return out().checkError() ? ExitCode.USAGE : wouldAlert ? ExitCode.ALARM : ExitCode.OK;
        });
    }

    private ExitCode watch(MonitorLog log) throws InterruptedException {
        Optional<HostPort> address = address();
        ownLinks = ConsoleLinks.of(server.target());
        ConsoleLinks links = link == null ? place -> ownLinks.to(place) : linksTo(link);
        Monitor.Setup setup = setup(names.read(), monitorToken.follow());
        LogSetup.start();
        ProcessOutput.neverWait();
        HangUps.outlive(this::warn);
        try (DeferredShutdown _ = DeferredShutdown.withGracePeriod(() -> isStopped = true)) {
            try (Monitor monitor = new Monitor(setup, links, log, errors())) {
                if (!serve(monitor, setup, address, monitor.links())) {
                    return ExitCode.USAGE;
                }
            } catch (IOException unopened) {
                return fail(ExitCode.USAGE, String.valueOf(unopened.getMessage()));
            }
            TunnelOption.closeTunnelOf(spec);
            // A requested stop exits with code 0 instead of 128 + the signal number.
            ProcessOutput.halt(ExitCode.OK.number());
            return ExitCode.OK;
        }
    }

    private Monitor.Setup setup(Optional<FollowedNames> namesFile, Supplier<Optional<String>> token) {
        return new Monitor.Setup(
                identity,
                server.onlyObservedTarget(),
                server::currentObserverToken,
                token,
                SavedThresholds.ofCurrentUser(server.target(), this::warn),
                namesFile,
                namesFile.isPresent() ? NameTable.EMPTY : server.names(),
                ProcessOutput::outputProblem);
    }

    /** The links, the saved thresholds and the saved names depend on the client address, which a node that is down cannot tell. */
    private void learnClientAddress(Monitor monitor, Monitor.Setup first) {
        try {
            if (server.learnClientAddress()) {
                monitor.restartWith(setup(first.namesFile(), first.monitorToken()));
                ownLinks = ConsoleLinks.of(server.target());
                announceServer();
            }
        } catch (CommandLine.ParameterException | Unreachable failed) {
            // A token file or a tunnel that has just been lost must not end the monitor.
            warn(String.valueOf(failed.getMessage()));
        }
    }

    private void announceServer() {
        errors().line("ticketing: monitoring " + server.target().clientText() + ".");
    }

    private Optional<HostPort> address() {
        try {
            return SettingType.portOrOff(OptionalInt.empty()).reader().apply(metrics);
        } catch (IllegalArgumentException bad) {
            throw usageError("--metrics: " + bad.getMessage());
        }
    }

    private ConsoleLinks linksTo(String typed) {
        String serverLink = typed.startsWith(ProfileLink.SCHEME) ? typed : ProfileLink.SCHEME + typed;
        return switch (ProfileLink.parse(serverLink)) {
            case ProfileLink.Parsed.Bad bad -> throw usageError("--link: " + bad.problem());
            case ProfileLink.Parsed.Link(ProfileLink parsed)
            when parsed.place().key().isPresent() || parsed.place().at().isPresent() ->
                throw usageError("--link: Each finding adds its own key and time. Remove key= and at= from the link.");
            case ProfileLink.Parsed.Link _ -> place -> ProfileLink.write(serverLink, place);
        };
    }

    /** Returns false if the monitor has lost its output, and has no port through which it could still alert. */
    private boolean serve(Monitor monitor, Monitor.Setup setup, Optional<HostPort> address, ConsoleLinks links)
            throws IOException, InterruptedException {
        MonitorPages pages = new MonitorPages(monitor.report(), links, System::nanoTime);
        try (HttpPort port = new HttpPort(pages.overHttp())) {
            announceServer();
            if (address.isPresent()) {
                errors().line("ticketing: metrics and findings on http://" + port.open(address.get()));
            }
            while (!isStopped) {
                boolean wasConnected = monitor.isConnected();
                MonitorReport report = monitor.awaitReport();
                if (!wasConnected && monitor.isConnected()) {
                    learnClientAddress(monitor, setup);
                    // A page must open the cluster also while the node that was given is down.
                    monitor.allNodes()
                            .ifPresent(all ->
                                    ownLinks = ConsoleLinks.of(server.target().withEndpoints(all)));
                }
                pages.show(report);
                if (address.isEmpty() && report.faults().containsKey(Fault.OUTPUT)) {
                    return false;
                }
            }
            return true;
        }
    }
}
