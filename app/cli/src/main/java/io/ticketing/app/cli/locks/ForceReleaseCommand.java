package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.UnsignedArgument;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;

/**
 * Implements {@code ticketing force-release}. It releases one lock or many, each only if it still has the expected
 * fencing token.
 */
@CommandLine.Command(
        name = "force-release",
        description = {
            "Release keys that another client holds.",
            "A key is released only if it is still held with the fencing token that you were shown or that you gave."
        },
        customSynopsis = {
            "ticketing force-release [OPTIONS] KEY [--same-client [--probable]]",
            "   or: ticketing force-release [OPTIONS] [--gone] [--prefix=TEXT]",
            "   or: ticketing force-release [OPTIONS] [--gone] --pattern=PATTERN",
            "   or: ticketing force-release [OPTIONS] --from=FILE",
            "   or: ticketing force-release [OPTIONS] --fencing-tokens=TOKEN,..."
        },
        modelTransformer = ForceReleaseCommand.OptionalKey.class,
        footer = {
            "  ticketing force-release order:42 --reason 'worker 7 hangs'",
            "  ticketing force-release order:42 --yes --token 5012",
            "  ticketing force-release shard:007 --same-client --dry-run",
            "  ticketing force-release --gone --prefix shard: --reason 'worker 7 crashed'"
        })
public final class ForceReleaseCommand extends BaseCommand implements ServerOption.UsesBothPorts {
    private static final long TIMEOUT_SECONDS = 15;

    @Mixin
    private ServerOption server = new ServerOption();

    @Option(names = "--yes", description = "Do not ask for confirmation. Requires --token, --fencing-tokens or --from.")
    private boolean yes;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            converter = UnsignedArgument.class,
            description = "Release the key only if it is still held with this fencing token.")
    private @Nullable Long seenToken;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "The reason to record in the audit log. If the server keeps a journal, the reason and your"
                    + " user name are shared with everybody who can observe the server.")
    private String reason = "";

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Mixin
    private KeyArgument keyArgument = new KeyArgument();

    @Mixin
    private LockSelectionOptions options = new LockSelectionOptions();

    @Option(
            names = "--dry-run",
            description = "Print each key and token that would be released, without releasing anything.")
    private boolean dryRun;

    private Key key = Key.of("-");
    private NameLookup lookup = NameTable.EMPTY;

    /**
     * Makes the KEY parameter optional. Other commands with this mixin require it, but here options can select the
     * locks instead.
     */
    static final class OptionalKey implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            PositionalParamSpec required = command.positionalParameters().getFirst();
            command.remove(required);
            return command.addPositional(PositionalParamSpec.builder(required)
                    .arity("0..1")
                    .required(false)
                    .build());
        }
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        Optional<Key> named = spec.commandLine().getParseResult().hasMatchedPositional(0)
                ? Optional.of(keyArgument.read())
                : Optional.empty();
        if (options.isOnStandardInput() && !yes && !dryRun) {
            throw usageError(
                    "--from - reads standard input, so the command cannot ask for confirmation. Add --yes, or use"
                            + " a file.");
        }
        options.read(named, Optional.ofNullable(seenToken), keyArgument::readLikeKey);
        if (yes && !dryRun && options.includesProbable()) {
            throw usageError("--probable may select the locks of other processes, so it cannot be combined with --yes."
                    + " Save the output of --dry-run to a file, check it, and pass it to --from.");
        }
        if (yes && !dryRun && seenToken == null && !options.namesTokens()) {
            return fail(
                    ExitCode.USAGE,
                    named.isPresent()
                            ? "--yes needs --token, so that a newer holder is not released by mistake. Give the"
                                    + " token that you saw."
                            : "--yes needs the tokens that you saw, so that newer holders are not released by"
                                    + " mistake. Save the output of --dry-run to a file, and pass that file to"
                                    + " --from.");
        }
        return options.isOneKey() && !dryRun ? releaseOne(named.orElseThrow()) : releaseMany();
    }

    /** The monitor's names help a person to decide. A script has decided already, and does not wait for them. */
    private ObservedTable observe(ObserverSubscription subscription) throws InterruptedException {
        Target target = server.observedTarget();
        lookup = yes ? server.names() : server.fetchNames(target, ObservedTable.overTcp(target));
        return ObservedTable.at(target, subscription);
    }

    private ExitCode releaseMany() throws InterruptedException {
        Optional<ClientOptions> client = dryRun ? Optional.empty() : Optional.of(server.clientOptions());
        try (ObservedTable observed = observe(ObserverSubscription.EVERYTHING.withoutEvents())) {
            Optional<List<ReportedKey>> keys = observed.snapshot(TIMEOUT_SECONDS);
            if (keys.isEmpty()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            if (observed.isFromFollower() && options.dependsOnClients()) {
                return fail(
                        ExitCode.NO_CONNECTION,
                        "Only the leader knows the holders' connections. " + observed.problem());
            }
            if (observed.isFromFollower()) {
                warn(observed.problem());
            }
            RelayNotice.print(observed.nodes(), errors());
            List<SeenLock> locks = options.selectFrom(keys.get());
            if (locks.isEmpty()) {
                return fail(ExitCode.NOT_CURRENT, options.noMatchMessage() + " Nothing was released.");
            }
            LockListPrinter list = new LockListPrinter(locks, keys.get(), lookup, errors());
            Optional<Problem> tooMany = ForceReleaseRequest.checkLimit(locks.size());
            if (client.isEmpty()) {
                list.printDryRun(new Printer(out(), json), server.target().name());
                return tooMany.map(problem -> fail(ExitCode.USAGE, problem.toString()))
                        .orElse(ExitCode.OK);
            }
            if (tooMany.isPresent()) {
                return fail(ExitCode.USAGE, tooMany.get().toString());
            }
            server.checkWritable(observed.knownClientAddresses());
            ForceReleaseRun run = new ForceReleaseRun(server, observed, reason, errors());
            if (!yes && !run.isConfirmed(list.question(server.target().name()), locks)) {
                return fail(ExitCode.DECLINED, "Nothing was released.");
            }
            ExitCode code = list.printResults(
                    new Printer(out(), json), run.send(new CommandAudit(server, errors()), client.get(), locks));
            run.shareReason();
            return code;
        }
    }

    private ExitCode releaseOne(Key named) throws InterruptedException {
        key = named;
        // Read the client token first, so that a failure is reported before the user is asked to confirm.
        ClientOptions client = server.clientOptions();
        // The server always sends a key whose queue is subscribed to, so the filter can be narrow enough to exclude
        // nearly all other keys.
        ObserverSubscription subscription = new ObserverSubscription(
                key.text(), true, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(key), false, false, 1_000);
        try (ObservedTable observed = observe(subscription)) {
            if (observed.snapshot(TIMEOUT_SECONDS).isEmpty()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            server.checkWritable(observed.knownClientAddresses());
            if (observed.isFromFollower()) {
                warn(observed.problem());
            }
            // The key's list of waiters arrives shortly after the first snapshot of the keys.
            boolean isRelay = RelayNotice.print(observed.nodes(), errors());
            Optional<ReportedKey> seen =
                    observed.key(key, 1, now -> now.isEmpty() || now.get().waiters() == 0 || hasQueue(now.get()));
            ObservedHolder holder = seen.map(ReportedKey::holder).orElse(null);
            return holder == null
                    ? keyArgument.withEscapeHint(outcomes(json)
                            .failed(
                                    ExitCode.NOT_CURRENT,
                                    key,
                                    "not current",
                                    (isRelay ? "The relay has seen no holder of " : "Nobody holds ") + key + "."))
                    : release(client, observed, seen.orElseThrow(), holder);
        }
    }

    private static boolean hasQueue(ReportedKey key) {
        return !key.queue().isEmpty();
    }

    private ExitCode release(ClientOptions options, ObservedTable observed, ReportedKey seen, ObservedHolder holder)
            throws InterruptedException {
        long token = seenToken == null ? holder.fencingToken() : seenToken;
        if (!yes && token != holder.fencingToken()) {
            return notCurrent(observed, token);
        }
        ForceReleaseRun run = new ForceReleaseRun(server, observed, reason, errors());
        String address = token == holder.fencingToken() ? holder.address() : "";
        List<SeenLock> lock = List.of(new SeenLock(key, seen.grantedKeys(), token, address));
        if (!yes && !run.isConfirmed(question(observed, seen, holder), lock)) {
            return fail(ExitCode.DECLINED, "Nothing was released.");
        }
        CommandAudit audit = new CommandAudit(server, errors());
        ExitCode code = report(run.send(audit, options, lock).getFirst(), audit, observed, token);
        run.shareReason();
        return code;
    }

    private ExitCode report(ReleaseResult result, CommandAudit audit, ObservedTable observed, long token)
            throws InterruptedException {
        return switch (result) {
            case ReleaseResult.Attempted(ReleaseOutcome.Released _) -> released(audit, observed, token);
            case ReleaseResult.Attempted(ReleaseOutcome.NotCurrent _) -> notCurrent(observed, token);
            case ReleaseResult.Attempted(ReleaseOutcome outcome) ->
                outcomes(json).report(key, outcome);
            case ReleaseResult.Forbidden(Problem problem) -> fail(ExitCode.USAGE, problem.toString());
            case ReleaseResult.Skipped _ -> throw new IllegalStateException("The first release is never skipped.");
        };
    }

    private String question(ObservedTable observed, ReportedKey seen, ObservedHolder holder) {
        String hand = HandOwners.isByHand(holder.owner()) ? " The lock is marked as taken by hand." : "";
        return String.join(
                " ",
                "Release " + formatKeys(seen) + " on " + server.target().name() + ", held by " + describeClient(holder)
                        + " (owner "
                        + Long.toUnsignedString(holder.owner()) + ") with token "
                        + Long.toUnsignedString(holder.fencingToken()) + "?" + hand,
                observed.isFromFollower()
                        ? "The leader cannot be observed, so the waiters and the holder's connection state are unknown."
                        : describePresence(holder) + " " + describeNextWaiter(seen));
    }

    private static String describePresence(ObservedHolder holder) {
        return switch (holder.presence()) {
            case CONNECTED -> "The holder is connected.";
            case GONE -> "The connection that was granted the lock has closed.";
            case NOT_SEEN ->
                "The lock was granted before a restart or a change of leader, so the server cannot tell whether its holder is connected.";
        };
    }

    private String describeClient(ObservedHolder holder) {
        return holder.address().isEmpty() ? "a client of unknown address" : lookup.client(holder.address());
    }

    /** Formats the key or, if it was granted together with other keys, all keys of that grant. */
    private static String formatKeys(ReportedKey seen) {
        return seen.grantedKeys().keys().stream().map(Key::toString).collect(Collectors.joining(" + "));
    }

    private String describeNextWaiter(ReportedKey seen) {
        if (seen.waiters() == 0) {
            return "The server has no waiter for it.";
        }
        return seen.queue().stream()
                .findFirst()
                .map(this::describeNextWaiter)
                .orElseGet(() -> seen.waiters() + " wait for it.");
    }

    private String describeNextWaiter(ObservedWaiter next) {
        return "The first in its queue is " + lookup.client(next.address()) + " (owner "
                + Long.toUnsignedString(next.owner()) + ").";
    }

    private ExitCode released(CommandAudit audit, ObservedTable observed, long token) throws InterruptedException {
        Optional<ObservedHolder> next = observed.key(key, TIMEOUT_SECONDS, now -> tokenOf(now) != token)
                .flatMap(now -> Optional.ofNullable(now.holder()));
        if (next.isPresent() && next.get().fencingToken() == token) {
            return printReleased("released " + key + "; the next holder is not yet known", "");
        }
        audit.recordOutcome(new RequestStatus.Released(after(next)));
        return next.isEmpty()
                ? printReleased("released " + key + "; nobody holds it now", "")
                : printReleased(
                        "released " + key + " and handed to " + describeClient(next.get()) + " with token "
                                + Long.toUnsignedString(next.get().fencingToken()),
                        Long.toUnsignedString(next.get().fencingToken()));
    }

    private static NextHolder after(Optional<ObservedHolder> next) {
        return next.<NextHolder>map(
                        holder -> new NextHolder.HeldBy(holder.owner(), holder.fencingToken(), holder.address()))
                .orElseGet(NextHolder.Nobody::new);
    }

    private static long tokenOf(Optional<ReportedKey> key) {
        return key.flatMap(now -> Optional.ofNullable(now.holder()))
                .map(ObservedHolder::fencingToken)
                .orElse(0L);
    }

    private ExitCode printReleased(String sentence, String nextToken) {
        new Printer(out(), json)
                .print(sentence, "outcome", "released", "key", key.text(), "nextFencingToken", nextToken);
        return ExitCode.OK;
    }

    private ExitCode notCurrent(ObservedTable observed, long token) throws InterruptedException {
        Optional<ReportedKey> seen = observed.key(key, TIMEOUT_SECONDS, state -> tokenOf(state) != token);
        if (tokenOf(seen) == token) {
            return notCurrent("The current holder is not yet known.");
        }
        return notCurrent(seen.flatMap(state -> Optional.ofNullable(state.holder()))
                .map(holder -> describeClient(holder) + " holds " + key + " now with token "
                        + Long.toUnsignedString(holder.fencingToken()) + ".")
                .orElseGet(() -> "Nobody holds " + key + " now."));
    }

    private ExitCode notCurrent(String now) {
        return outcomes(json)
                .failed(ExitCode.NOT_CURRENT, key, "not current", "Not current: nothing was released. " + now);
    }
}
