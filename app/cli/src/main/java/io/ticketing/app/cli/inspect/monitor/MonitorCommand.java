package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.inspect.NamesOption;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.platform.log.LogSetup;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.app.operations.platform.process.HangUps;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.SettingType;
import io.ticketing.server.metrics.HttpPort;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing monitor}. */
@CommandLine.Command(
        name = "monitor",
        description = {
            "Diagnose a server all the time, and pass the findings on to Prometheus.",
            "It prints a line when a finding begins, changes its severity or ends. It cannot change a lock, and runs"
                    + " until Ctrl-C or SIGTERM. See docs/monitoring.md."
        },
        footer = {
            "  ticketing monitor --metrics 9474",
            "  ticketing monitor --server db7,db8,db9 --metrics 0.0.0.0:9474 --names names.yaml"
        })
public final class MonitorCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--metrics",
            paramLabel = "[HOST:]PORT",
            description = "Serve /metrics and /findings at this address, over plain HTTP. They name keys and clients. A"
                    + " port without a host listens on loopback (default: no port).")
    private String metrics = "off";

    @Mixin
    private NamesOption names = new NamesOption();

    @Option(
            names = "--link",
            paramLabel = "LINK",
            description = "The server as your consoles reach it, for the links in alerts, such as ticketing://prod-eu"
                    + " for a saved server (default: the addresses in --server).")
    private @Nullable String link;

    @Option(names = "--json", description = "Print one JSON object for each change of a finding.")
    private boolean json;

    private volatile boolean isStopped;

    @Override
    protected ExitCode run() throws InterruptedException {
        EnglishLocale.makeDefault();
        Optional<HostPort> address = address();
        ConsoleLinks links = link == null ? ConsoleLinks.of(server.target()) : linksTo(link);
        Optional<FollowedNames> namesFile = names.read();
        Monitor.Setup setup = new Monitor.Setup(
                server.onlyObservedTarget(),
                server::currentObserverToken,
                SavedThresholds.ofCurrentUser(server.target(), this::warn),
                namesFile,
                namesFile.isPresent() ? NameTable.EMPTY : server.names());
        LogSetup.start();
        ProcessOutput.neverWait();
        HangUps.outlive(this::warn);
        Reporter reporter = new Reporter(links, new FindingLog(new Printer(out(), json)));
        try (DeferredShutdown _ = DeferredShutdown.withGracePeriod(() -> isStopped = true)) {
            try (Monitor monitor = new Monitor(setup, reporter, errors())) {
                serve(monitor, address, links);
            } catch (IOException unopened) {
                return fail(ExitCode.USAGE, String.valueOf(unopened.getMessage()));
            }
            TunnelOption.closeTunnelOf(spec);
            // A requested stop exits with code 0 instead of 128 + the signal number.
            ProcessOutput.halt(ExitCode.OK.number());
            return ExitCode.OK;
        }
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
            when parsed.key().isPresent() || parsed.at().isPresent() ->
                throw usageError("--link: Each finding adds its own key and time. Remove key= and at= from the link.");
            case ProfileLink.Parsed.Link _ -> (key, moment) -> ProfileLink.write(serverLink, key, moment);
        };
    }

    private void serve(Monitor monitor, Optional<HostPort> address, ConsoleLinks links)
            throws IOException, InterruptedException {
        MonitorPages pages = new MonitorPages(monitor.report(), links, System::nanoTime);
        try (HttpPort port = new HttpPort(pages.overHttp())) {
            errors().line("ticketing: monitoring " + server.target().clientText() + ".");
            if (address.isPresent()) {
                errors().line("ticketing: metrics and findings on http://" + port.open(address.get()));
            }
            while (!isStopped) {
                pages.show(monitor.awaitReport());
            }
        }
    }
}
