package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.CommandMistakes;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.OutcomePrinter;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.arguments.UnsignedArgument;
import io.ticketing.app.cli.base.connection.FirstConnection;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.lock.LeaseEstimate;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing acquire}. */
@CommandLine.Command(
        name = "acquire",
        description = {
            "Acquire a key and print its fencing token.",
            "With a COMMAND, run that command while the lock is held, and release the lock afterwards."
        },
        footer = {
            "  ticketing acquire job:nightly --wait 10 --lease 60",
            "  ticketing acquire job:nightly --lease 3600 -- ./backup.sh",
            "  ticketing acquire job:nightly --lease 3600 --stop-before 30 -- ./backup.sh",
            "  token=$$(ticketing acquire order:42) && … && ticketing release order:42 $$token"
        })
public final class AcquireCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "How long to wait for a held key, in seconds, from 0 to 65535 (default: 0, try once).")
    private int waitSeconds;

    @Option(
            names = "--lease",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            defaultValue = "30",
            description = "How long the lock is held unless it is released, in seconds, from 1 to 65535 (default: 30).")
    private int leaseSeconds;

    @Option(
            names = "--stop-before",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "Send SIGTERM to the COMMAND and its processes this many seconds before the lease ends, kill"
                    + " those that still run just before its end, and exit with code 9 (default: let them run on).")
    private @Nullable Integer stopBeforeSeconds;

    @Option(
            names = "--owner",
            paramLabel = "NUMBER",
            converter = UnsignedArgument.class,
            description = "The number that identifies the holder: unsigned, 64 bits, in decimal or in hex with 0x"
                    + " (default: random).")
    private @Nullable Long owner;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private KeyArgument keyArgument = new KeyArgument();

    private Key key = Key.of("-");

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "A command to run while the lock is held, given after --. It gets the token in"
                    + " TICKETING_FENCING_TOKEN.")
    private List<String> command = new ArrayList<>();

    @Override
    protected ExitCode run() throws InterruptedException {
        key = keyArgument.read();
        StopPlan stopPlan = stopPlan();
        CommandMistakes.ofAcquire(spec.commandLine().getParseResult().originalArgs(), key, command)
                .forEach(this::warn);
        long asked = owner == null ? newOwner() : owner;
        CommandAudit audit = new CommandAudit(server, errors());
        CompletableFuture<Boolean> toldToEnd = new CompletableFuture<>();
        FirstConnection connection = new FirstConnection();
        // Defer shutdown before sending the request, so that a signal between the grant and the start of the command
        // cannot leave the lock held.
        try (NettyTicketingClient client = server.openClient(connection);
                DeferredShutdown _ = DeferredShutdown.withoutLimit(() -> toldToEnd.complete(true));
                LockWait wait = new LockWait(client, connection.settled(), audit, errors(), toldToEnd)) {
            AcquireRequest request = new AcquireRequest(KeySet.of(key), waitSeconds, leaseSeconds, asked);
            return switch (wait.await(request)) {
                case LockWait.Held held when command.isEmpty() -> printToken(wait, asked, held.grant(), toldToEnd);
                case LockWait.Held(AcquireOutcome.Granted grant, LeaseEstimate lease) ->
                    new GuardedProgram(command, errors(), toldToEnd, lease, leaseSeconds, stopPlan)
                            .run(grant.fencingToken(), wait::tokenDelivered, () -> release(wait, grant));
                case LockWait.NotGranted(AcquireOutcome outcome) ->
                    outcomes(json).report(key, asked, outcome);
                case LockWait.TooLate _ ->
                    outcomes(json)
                            .failed(
                                    ExitCode.TIMED_OUT,
                                    key,
                                    "timed out",
                                    "The grants of " + key + " arrived too late for a lease of " + leaseSeconds
                                            + " s. Try again with a longer --lease.");
                case LockWait.ShutdownRequested(String message) -> fail(ExitCode.UNKNOWN, message);
            };
        }
    }

    /** A script captures the token or gives a command, so only a person has the token printed on a terminal. */
    private long newOwner() {
        return command.isEmpty() && StandardStreams.isTerminal()
                ? HandOwners.source(new SecureRandom()).getAsLong()
                : new OwnerSource(new SecureRandom()).next();
    }

    private StopPlan stopPlan() {
        if (stopBeforeSeconds == null) {
            return new StopPlan.Never();
        }
        if (command.isEmpty()) {
            throw usageError("--stop-before needs a command to stop. Give one after --, or leave the option out.");
        }
        if (stopBeforeSeconds < 1 || stopBeforeSeconds >= leaseSeconds) {
            throw usageError("--stop-before must be at least 1 s and shorter than the lease of " + leaseSeconds
                    + " s, but is " + stopBeforeSeconds + " s. Change it, or use a longer --lease.");
        }
        return new StopPlan.Before(Duration.ofSeconds(stopBeforeSeconds));
    }

    /**
     * Prints the token, or releases the key if that fails or a signal comes first. Another thread prints, because a full
     * pipe or a stopped terminal can block for any time.
     */
    private ExitCode printToken(
            LockWait wait, long asked, AcquireOutcome.Granted grant, CompletableFuture<?> toldToEnd) {
        CompletableFuture<ExitCode> printed = CompletableFuture.supplyAsync(
                () -> outcomes(json).report(key, asked, grant),
                Thread.ofPlatform().daemon().name("ticketing-print")::start);
        CompletableFuture.anyOf(printed, toldToEnd).join();
        if (!toldToEnd.isDone() && !textOut().isClosed()) {
            wait.tokenDelivered();
            return printed.join();
        }
        String cause = toldToEnd.isDone()
                ? "A signal arrived while the token of " + key + " was being printed."
                : "The token of " + key + " could not be printed. Check where standard output goes.";
        String result = wait.stillLocked(key, grant.fencingToken(), wait.release(key, grant))
                .orElse("The lock is released.");
        return fail(ExitCode.USAGE, cause + " " + result);
    }

    /** Releases the key. It prints nothing on success, because standard output belongs to the user's command. */
    private ExitCode release(LockWait wait, AcquireOutcome.Granted grant) {
        ReleaseOutcome outcome = wait.release(key, grant);
        if (outcome instanceof ReleaseOutcome.Released) {
            return ExitCode.OK;
        }
        OutcomePrinter.PrintableOutcome failure = OutcomePrinter.ending(key.toString(), outcome);
        String message = wait.stillLocked(key, grant.fencingToken(), outcome)
                .map(words -> failure.message() + " " + words)
                .orElse(failure.message());
        ExitCode code = outcomes(json).failed(failure.code(), key, failure.outcome(), message);
        LostLockNotice.print(server, key, grant.fencingToken(), outcome, errors());
        return code;
    }
}
