package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.free.Availability;
import io.ticketing.app.operations.analysis.free.Selection;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing wait}. */
@CommandLine.Command(
        name = "wait",
        description = {
            "Wait until a key, a pattern or a client is free, without taking a lock.",
            "A free key can be taken again at once. So before you stop a client, first stop its new work, and then wait.",
            "It exits with 0 once nothing selected has been held or awaited for a second, with 3 if the time is up, with"
                    + " 5 if nothing ever matched, and with 6 if the server could not be observed at the end."
        },
        footer = {
            "  ticketing wait db:migrate",
            "  ticketing wait 'order:*' --timeout 30",
            "  ticketing wait --client 10.0.3.7 --prefix shard:"
        })
public final class WaitCommand extends BaseCommand {
    /** Connecting and watching for a second take this long at times. */
    private static final int MIN_TIMEOUT_SECONDS = 3;

    @Parameters(arity = "0..1", paramLabel = "KEY", description = "A key, or a pattern such as order:*.")
    private @Nullable String key;

    @Option(
            names = "--client",
            paramLabel = "CLIENT",
            description =
                    "Select only what this client holds or waits for. Give its IP address, its service in the table"
                            + " of names, or the name of its token.")
    private @Nullable String client;

    @Mixin
    private KeyFilterOption filter = new KeyFilterOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "Give up after this many seconds, or after a duration such as 20min (default: 5min).")
    private int timeoutSeconds = 300;

    @Option(
            names = "--allow-unseen",
            description = "Also succeed if nothing in the server's recent history matches. A typo in a key or an"
                    + " address then counts as free. A name must have addresses in the table of names.")
    private boolean allowsUnseen;

    @Mixin
    private NamesOption namesOption = new NamesOption();

    @Mixin
    private ServerOption server = new ServerOption();

    @Override
    protected ExitCode run() throws InterruptedException {
        EnglishLocale.makeDefault();
        if (timeoutSeconds < MIN_TIMEOUT_SECONDS) {
            throw usageError("--timeout must be at least " + MIN_TIMEOUT_SECONDS
                    + " s, because the keys must be seen free for a second.");
        }
        Optional<KeyPattern> pattern = Optional.ofNullable(key).map(this::patternOf);
        Selection selection = selection(pattern);
        Target target = server.observedTarget();
        String prefix = pattern.orElseGet(filter::prefix).literalPrefix();
        try (FreeWait wait = new FreeWait(
                target,
                ObservedTable.overTcp(target, "ticketing wait"),
                prefix,
                selection,
                namesOption.orSavedOf(target))) {
            boolean needsMatch = !allowsUnseen && (key != null || client != null || filter.selectsByName());
            return report(wait.await(
                    Duration.ofSeconds(timeoutSeconds),
                    needsMatch,
                    why -> errors().line("ticketing: Waiting. " + why)));
        }
    }

    private KeyPattern patternOf(String typed) {
        KeyPattern pattern = filter.read(typed);
        Key.problemOf(pattern.text()).map(KeyProblem::sentence).ifPresent(sentence -> {
            throw usageError(sentence);
        });
        return pattern;
    }

    private Selection selection(Optional<KeyPattern> pattern) {
        if (client != null && client.isBlank()) {
            throw usageError("--client is empty. Give an IP address, a service or the name of a token.");
        }
        if (key == null && client == null && !filter.selectsByName() && !filter.selectsByState()) {
            throw usageError("Say what to wait for: a key, a pattern, --client, or a filter such as --prefix.");
        }
        Predicate<Key> passes = filter.validatedKeyMatcher();
        UnaryOperator<List<ReportedKey>> inState = taken -> taken.stream()
                .filter(filter.subscribedAt(System.nanoTime()).and(filter.matcher(taken)))
                .toList();
        return new Selection(
                pattern.map(wanted -> passes.and(wanted::matches)).orElse(passes),
                Optional.ofNullable(client).map(WaitCommand::inServersSpelling).map(Subject.OfClient::of),
                Optional.of(inState).filter(_ -> filter.selectsByState()));
    }

    /** A server writes an IPv6 address in brackets and in full. Any other spelling would match no holder. */
    private static String inServersSpelling(String client) {
        String name = ClientAddress.tokenName(client);
        String address = ClientAddress.withoutName(client).strip().replaceFirst("^\\[(.*)](:\\d*)?$", "$1");
        try {
            InetAddress parsed = Inet6Address.ofLiteral(address);
            String host = parsed.getHostAddress();
            return ClientAddress.of(name, parsed instanceof Inet6Address ? "[" + host + "]" : host);
        } catch (IllegalArgumentException _) {
            return client;
        }
    }

    private ExitCode report(FreeWait.Outcome outcome) {
        return switch (outcome) {
            case FreeWait.Outcome.Free(Availability availability)
            when availability.kind() == Availability.Kind.FREE -> {
                textOut().line("Free. " + availability.text());
                yield ExitCode.OK;
            }
            case FreeWait.Outcome.Free(Availability atRelay) -> fail(ExitCode.UNCHECKED, atRelay.text());
            case FreeWait.Outcome.Unseen(boolean isUnknownName) ->
                fail(
                        ExitCode.NOT_CURRENT,
                        "Nothing matches, now or in the server's recent history. Check the spelling. "
                                + (isUnknownName
                                        ? "No table of names has addresses for this name, so give one with --names, or"
                                                + " give an IP address."
                                        : "If it is right and has only been idle, add --allow-unseen."));
            case FreeWait.Outcome.Taken(String why) ->
                fail(
                        ExitCode.TIMED_OUT,
                        "Not free after " + Formats.duration(Duration.ofSeconds(timeoutSeconds)) + ". " + why);
            case FreeWait.Outcome.Unobserved(String why) ->
                fail(ExitCode.NO_CONNECTION, "Not known to be free. " + why);
        };
    }
}
