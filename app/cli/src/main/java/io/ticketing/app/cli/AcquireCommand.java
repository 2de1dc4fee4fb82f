package io.ticketing.app.cli;

import io.ticketing.app.intent.RequestStatuses;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.words.AppProblem;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ticketing acquire}. */
@CommandLine.Command(
        name = "acquire",
        description =
                "Acquire a key; prints its fencing token. With a COMMAND, runs it while holding and releases after.",
        footer = {
            "  ticketing acquire job:nightly --wait 10 --lease 60",
            "  ticketing acquire job:nightly --lease 3600 -- ./backup.sh",
            "  token=$$(ticketing acquire order:42) && … && ticketing release order:42 $$token"
        })
final class AcquireCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "0..65535; 0 asks once (default).")
    private int waitSeconds;

    @Option(
            names = "--lease",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            defaultValue = "30",
            description = "1..65535 (default: 30).")
    private int leaseSeconds;

    @Option(
            names = "--owner",
            paramLabel = "NUMBER",
            converter = UnsignedArgument.class,
            description = "64 bits, unsigned, decimal or 0x hex (default: random).")
    private @Nullable Long owner;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private KeyArgument keyArgument = new KeyArgument();

    private Key key = Key.of("-");

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "Behind --: run while the lock is held, with TICKETING_FENCING_TOKEN set.")
    private List<String> command = new ArrayList<>();

    @Override
    ExitCode run() throws InterruptedException {
        key = keyArgument.read();
        long asked = owner == null ? new OwnerSource(new SecureRandom()).next() : owner;
        Audit audit = new Audit(server, errors());
        CompletableFuture<Boolean> toldToEnd = new CompletableFuture<>();
        // From before the request on, so that no signal falls between the grant and the command.
        try (NettyTicketingClient client = server.openClient();
                DeferredShutdown _ = DeferredShutdown.withoutLimit(() -> toldToEnd.complete(true))) {
            audit.acquires(key, waitSeconds, leaseSeconds, asked);
            CompletableFuture<AcquireOutcome> reply =
                    client.acquire(new AcquireRequest(KeySet.of(key), waitSeconds, leaseSeconds, asked));
            CompletableFuture.anyOf(reply, toldToEnd).join();
            if (!reply.isDone()) {
                Problem told = AppProblem.of("audit.interrupted");
                audit.ended(new RequestStatus.Unknown(told));
                return fail(ExitCode.UNKNOWN, told.toString());
            }
            AcquireOutcome outcome = reply.join();
            audit.ended(RequestStatuses.acquire(outcome));
            if (outcome instanceof AcquireOutcome.Granted granted && !command.isEmpty()) {
                return new GuardedProgram(command, errors(), toldToEnd)
                        .run(
                                granted.fencingToken(),
                                leaseSeconds,
                                () -> release(client, audit, granted.fencingToken()));
            }
            return outcomes(json).tell(key, asked, outcome);
        }
    }

    /** Says nothing when all is well: what is printed is the command's. */
    private ExitCode release(NettyTicketingClient client, Audit audit, long token) {
        ReleaseOutcome outcome = audit.release(client, key, token);
        return outcome instanceof ReleaseOutcome.Released
                ? ExitCode.OK
                : outcomes(json).tell(key, outcome);
    }
}
