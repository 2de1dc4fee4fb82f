package io.ticketing.app.cli.support;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.connection.ObserverOption;
import io.ticketing.app.cli.base.connection.OtherNodes;
import io.ticketing.app.cli.base.connection.SavedServer;
import io.ticketing.app.cli.base.connection.SavedServerLookup;
import io.ticketing.app.cli.base.connection.TlsOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.app.operations.support.doctor.DisplayProblem;
import io.ticketing.app.operations.support.doctor.Doctor;
import io.ticketing.app.operations.support.doctor.DoctorRequest;
import io.ticketing.app.operations.support.doctor.DoctorResult;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing doctor}. */
@CommandLine.Command(
        name = "doctor",
        description = "Check step by step whether a server or cluster is usable, and suggest fixes.",
        footer = {
            "  ticketing doctor db7:5225",
            "  ticketing doctor db7:5225,db8:5225,db9:5225 --tls-ca ca.pem",
            "  ticketing doctor --server db7:5225 --ssh ops@bastion",
            "  ticketing doctor '[::1]:5225' --json | jq '.subjects[].steps[] | select(.verdict == \"failed\")'"
        })
public final class DoctorCommand extends BaseCommand {
    private static final List<String> EXCLUDED_BY_PROFILE =
            List.of("--server", "--observer", "--tls", "--tls-ca", "--tls-insecure");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "127.0.0.1:5225",
            description = "The client address of the server, or of one or all nodes of a cluster"
                    + " (default: ${DEFAULT-VALUE}).")
    private String typedAddresses = "";

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT[,...]",
            description = "The same addresses as an option, as the other commands take them.")
    private List<String> typedServers = List.of();

    @Mixin
    private ObserverOption observer = new ObserverOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            defaultValue = "5",
            description = "The timeout of each network step, in seconds, from 1 to 60 (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description =
                    "Check the server saved under this name in the console, with its tunnel, TLS settings and tokens.")
    private @Nullable String profile;

    @Mixin
    private TokenOption tokens = new TokenOption();

    @Mixin
    private TlsOption tls = new TlsOption();

    @Mixin
    private TunnelOption tunnel = new TunnelOption();

    @Override
    protected ExitCode run() throws InterruptedException {
        if (timeoutSeconds < 1 || timeoutSeconds > 60) {
            throw usageError("--timeout must be from 1 to 60 seconds, not " + timeoutSeconds + ".");
        }
        EnglishLocale.makeDefault();
        Optional<DoctorRequest> request = profile == null ? typedRequest() : Optional.of(savedRequest(profile));
        List<DoctorResult> diagnoses = new ArrayList<>();
        if (request.isPresent()) {
            diagnoses.addAll(examine(request.get()));
        }
        observer.withoutClient().forEach((address, why) -> diagnoses.add(failedObserver(address, why)));
        // Scripts take the outcome in the JSON for the state of the servers, so the desktop must not change it.
        Optional<DoctorResult> display =
                json ? Optional.empty() : DisplayProblem.ofThisProcess().flatMap(DisplayProblem::asWarning);
        new DoctorReport(new Printer(out(), json))
                .print(Stream.concat(diagnoses.stream(), display.stream()).toList());
        return exitCode(diagnoses);
    }

    private List<DoctorResult> examine(DoctorRequest request) throws InterruptedException {
        return new Doctor(request, InstantSource.system())
                .examineWithOtherNodes(
                        isObserverAlone(),
                        nodes -> SavedServerLookup.isReadOnly(
                                nodes, request.tunnel().tunnel()));
    }

    private static DoctorResult failedObserver(HostPort address, String why) {
        return new DoctorResult(
                address.toString(),
                List.of(new CheckResult("observer", CheckStatus.FAILED, Problem.verbatim(why), Optional.empty())));
    }

    private DoctorRequest savedRequest(String name) {
        if (hasBareAddress()) {
            throw usageError("Give --profile or an address, not both.");
        }
        EXCLUDED_BY_PROFILE.stream()
                .filter(this::isGiven)
                .findFirst()
                .or(tunnel::anyGiven)
                .ifPresent(option -> {
                    throw usageError("Give --profile or " + option + ", not both.");
                });
        SavedServer saved = SavedServerLookup.named(name, this::usageError, this::warn);
        Target target = saved.target()
                .with(new Tokens(
                        tokens.clientToken().isNone() ? saved.clientToken() : tokens.clientToken(),
                        tokens.observerToken().isNone() ? saved.observerToken() : tokens.observerToken()));
        return DoctorRequest.of(
                target,
                tokens.identity(),
                Duration.ofSeconds(timeoutSeconds),
                target.safeguards().readOnly(),
                tunnel.open(target.tunnel()));
    }

    private boolean isObserverAlone() {
        return !hasBareAddress() && typedServers.isEmpty() && observer.isGiven();
    }

    private boolean hasBareAddress() {
        return spec.commandLine().getParseResult().hasMatchedPositional(0);
    }

    /** Returns empty if no client address was given or learned. */
    private Optional<DoctorRequest> typedRequest() {
        if (hasBareAddress() && !typedServers.isEmpty()) {
            throw usageError("Give --server or an address, not both. Separate the nodes of a cluster with commas.");
        }
        List<String> addresses = isObserverAlone()
                ? List.of()
                : AddressText.splitWithHosts(typedServers.isEmpty() ? typedAddresses : String.join(",", typedServers));
        List<String> observers = observer.texts(addresses.size());
        if (observers.size() <= addresses.size()) {
            return Optional.of(typedRequest(addresses, observers));
        }
        List<Endpoint> nodes = observer.withClient(observer.endpoints(clientsOf(addresses), this::ask));
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(typedRequest(
                        nodes.stream().map(node -> node.client().toString()).toList(),
                        nodes.stream().map(node -> node.observer().toString()).toList()));
    }

    private List<HostPort> clientsOf(List<String> addresses) {
        try {
            return addresses.isEmpty() ? List.of() : AddressText.clients(String.join(",", addresses));
        } catch (IllegalArgumentException bad) {
            throw usageError(String.valueOf(bad.getMessage()));
        }
    }

    private Welcomes ask(List<Endpoint> guesses) {
        Target guessed = new Target("", guesses, new Tokens(ClientToken.NONE, tokens.observerToken()), tls.tls());
        return OtherNodes.ask(guessed, tunnel.open(tunnel.tunnel()));
    }

    private DoctorRequest typedRequest(List<String> addresses, List<String> observers) {
        Optional<DoctorRequest> saved = withSavedSettings(addresses);
        return new DoctorRequest(
                addresses,
                observers.isEmpty() ? saved.map(DoctorRequest::observers).orElse(observers) : observers,
                tokens.clientToken(),
                tokens.observerToken(),
                saved.map(DoctorRequest::identity).orElseGet(tokens::identity),
                saved.map(DoctorRequest::tls).orElseGet(tls::tls),
                Duration.ofSeconds(timeoutSeconds),
                saved.flatMap(DoctorRequest::wire),
                saved.map(DoctorRequest::readOnly).orElse(false),
                tunnel.open(tunnel.tunnel()));
    }

    /**
     * Applies what the console has saved for these addresses, so that the checks meet what the other commands
     * meet. Returns empty for an invalid address, which the checks themselves report.
     */
    private Optional<DoctorRequest> withSavedSettings(List<String> addresses) {
        List<HostPort> clients;
        List<Endpoint> nodes;
        try {
            clients = AddressText.clients(String.join(",", addresses));
            nodes = clients.stream().map(Endpoint::at).toList();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        Target target = SavedServerLookup.withSavedSettings(
                new Target("", nodes, Tokens.NONE, tls.tls()).with(tunnel.tunnel()), clients, this::warn);
        return Optional.of(DoctorRequest.of(
                target,
                tokens.identity(),
                Duration.ofSeconds(timeoutSeconds),
                target.safeguards().readOnly(),
                SharedTunnel.DIRECT));
    }

    private static ExitCode exitCode(List<DoctorResult> diagnoses) {
        if (diagnoses.stream().anyMatch(DoctorResult::hasInvalidAddress)) {
            return ExitCode.USAGE;
        }
        return diagnoses.stream().anyMatch(one -> one.count(CheckStatus.FAILED) > 0)
                ? ExitCode.NO_CONNECTION
                : ExitCode.OK;
    }
}
