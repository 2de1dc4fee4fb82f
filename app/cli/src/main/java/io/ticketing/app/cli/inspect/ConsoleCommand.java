package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.connection.ClientAddressList;
import io.ticketing.app.cli.base.connection.ObserverOption;
import io.ticketing.app.cli.base.connection.OtherNodes;
import io.ticketing.app.cli.base.connection.TlsOption;
import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.console.ConsoleOptions;
import io.ticketing.app.console.Startup;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.log.LogFile;
import io.ticketing.app.operations.settings.ConnectForm;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.file.PathText;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing console}. */
@CommandLine.Command(
        name = "console",
        description = "Open the desktop console.",
        footer = {
            "  ticketing console",
            "  ticketing console --profile prod-eu",
            "  ticketing console --server db7:5225",
            "  ticketing console ticketing://db7:5225/name=orders/tls=system",
            "  ticketing console --server db7:5225,db8:5225,db9:5225",
            "  ticketing console --server db7:5225 --ssh ops@bastion",
            "  ticketing console monday.rec"
        })
public final class ConsoleCommand extends BaseCommand {
    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT[,...]",
            converter = ClientAddressList.class,
            description = "Connect to the server at this client address on start. For a cluster, give one or more"
                    + " nodes.")
    private List<HostPort> servers = List.of();

    @Mixin
    private ObserverOption observer = new ObserverOption();

    @Option(names = "--read-only", description = "Only observe. The console sends no acquire, release or note.")
    private boolean readOnly;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Connect to the saved server with this name on start.")
    private @Nullable String profile;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "LINK|FILE",
            description =
                    "A ticketing:// link to a server or a saved profile, or a recording to open without a server.")
    private @Nullable String opened;

    @Mixin
    private LogLevelOption logLevel = new LogLevelOption();

    @Mixin
    private TokenOption tokens = new TokenOption();

    @Mixin
    private TlsOption tls = new TlsOption();

    @Mixin
    private TunnelOption tunnel = new TunnelOption();

    @Override
    protected ExitCode run() {
        Optional<String> tunnelOption = tunnel.anyGiven();
        Optional<String> serverOption = tunnelOption.or(() -> Stream.of("--tls", "--tls-ca", "--tls-insecure")
                .filter(this::isGiven)
                .findFirst());
        if (serverOption.isPresent() && (profile != null || opened != null)) {
            return fail(
                    ExitCode.USAGE,
                    "Use " + serverOption.get() + " with --server, not with --profile, a link or a recording.");
        }
        boolean hasAddress = serverOption.isPresent() || !servers.isEmpty() || observer.isGiven();
        if (servers.isEmpty() && !observer.isGiven()) {
            servers = List.of(HostPort.DEFAULT);
        }
        if (profile != null && (opened != null || hasAddress)) {
            return fail(ExitCode.USAGE, "Use only one of --profile, --server, a link and a recording.");
        }
        if (opened != null && hasAddress) {
            return fail(ExitCode.USAGE, "Use only one of --server, a link and a recording.");
        }
        Startup startup;
        if (profile != null) {
            startup = new Startup.SavedServer(profile);
        } else if (opened == null) {
            startup = hasAddress ? server() : new Startup.StartPage();
        } else if (isFile(opened)) {
            startup = new Startup.Recording(PathText.read(opened).toAbsolutePath());
        } else {
            switch (ProfileLink.parse(opened)) {
                case ProfileLink.Parsed.Link(ProfileLink link) -> startup = new Startup.Link(link);
                case ProfileLink.Parsed.Bad bad -> {
                    return fail(ExitCode.USAGE, bad.problem().toString());
                }
            }
        }
        if (!ConsoleLauncher.hasToolkit()) {
            return fail(
                    ExitCode.USAGE,
                    "The console needs JavaFX, which is not on the class path. Add its jars, or use \"ticketing"
                            + " watch\" for a live table in the terminal.");
        }
        LogFile.directory().ifPresent(folder -> LogFile.open(folder, logLevel.level()));
        return ConsoleLauncher.launch(
                        ConsoleOptions.of(startup, tokens.consoleSecrets()).withReadOnly(readOnly))
                .map(problem -> fail(
                        ExitCode.USAGE,
                        problem.sentences() + " For a live table in the terminal, use \"ticketing watch\"."))
                .orElse(ExitCode.OK);
    }

    private Startup server() {
        requireUsable(servers);
        List<Endpoint> endpoints = observer.isGiven()
                ? observer.requireClient(observer.endpoints(servers, this::ask))
                : ClientAddressList.byConvention(servers, spec.commandLine());
        Target unnamed = targetAt(endpoints);
        requireUsable(unnamed.clients());
        if (observer.isGiven() && !readOnly) {
            observer.confirmLearned(
                    unnamed.with(new Tokens(tokens.clientToken(), tokens.observerToken())), tokens.identity());
        }
        return new Startup.Server(unnamed.named(unnamed.clientText()), observer.isGiven());
    }

    private void requireUsable(List<HostPort> clients) {
        ConnectForm.problemOf(clients).ifPresent(problem -> {
            throw usageError(problem.toString());
        });
    }

    private Target targetAt(List<Endpoint> endpoints) {
        return new Target("", endpoints, Tokens.NONE).with(tunnel.tunnel()).with(tls.tls());
    }

    private Welcomes ask(List<Endpoint> guesses) {
        Target guessed = targetAt(guesses).with(new Tokens(ClientToken.NONE, tokens.observerToken()));
        return OtherNodes.ask(guessed, tunnel.open(guessed.tunnel()));
    }

    /** Treats any text without a URL scheme as a file. If the file does not exist, the console reports that. */
    private static boolean isFile(String text) {
        return !text.contains("://");
    }
}
