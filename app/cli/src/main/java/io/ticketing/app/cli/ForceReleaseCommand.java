package io.ticketing.app.cli;

import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.RequestStatus.After;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ticketing force-release}: a compare-and-release with the token that was seen. */
@CommandLine.Command(
        name = "force-release",
        description = "Release a key that somebody else holds, if it is still held with the token that was seen.",
        footer = {
            "  ticketing force-release order:42 --reason 'worker 7 hangs'",
            "  ticketing force-release order:42 --yes --token 5012"
        })
final class ForceReleaseCommand extends BaseCommand {
    private static final long PATIENCE_SECONDS = 15;
    private static final long POLL_MILLIS = 50;

    @Mixin
    private ServerOption server = new ServerOption();

    @Option(names = "--yes", description = "Do not ask; needs --token.")
    private boolean yes;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            converter = UnsignedArgument.class,
            description = "The token that was seen; another holder is never released.")
    private @Nullable Long seenToken;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for whoever reads the audit file later.")
    private String reason = "";

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private KeyArgument keyArgument = new KeyArgument();

    private Key key = Key.of("-");
    private Names names = NameTable.EMPTY;

    @Override
    ExitCode run() throws InterruptedException {
        key = keyArgument.read();
        if (yes && seenToken == null) {
            return fail(
                    ExitCode.USAGE, "--yes needs --token: name the token that you saw, so that nobody else is hit.");
        }
        // Before the question: a token that cannot be read is told before anybody says yes.
        ClientOptions client = server.clientOptions();
        names = server.names();
        // A key whose queue is watched comes whatever the filter says, so the filter can keep nearly all others out.
        ObserverSubscription subscription = new ObserverSubscription(
                key.text(), true, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(key), false, false, 1_000);
        try (ObservedTable observed = ObservedTable.at(server.observedTarget(), subscription)) {
            if (observed.snapshot(PATIENCE_SECONDS).isEmpty()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            server.checkWritable(observed.clientAddresses());
            if (observed.isCopy()) {
                warn(observed.problem());
            }
            // The queue comes right behind the snapshot.
            Optional<ObservedKey> seen =
                    observed.key(key, 1, now -> now.isEmpty() || now.get().waiters() == 0 || hasQueue(now.get()));
            ObservedHolder holder = seen.map(ObservedKey::holder).orElse(null);
            return holder == null
                    ? keyArgument.explained(outcomes(json)
                            .failed(ExitCode.NOT_CURRENT, key, "not current", "Nobody holds " + key + "."))
                    : release(client, observed, seen.orElseThrow(), holder);
        }
    }

    private static boolean hasQueue(ObservedKey key) {
        return !key.queue().isEmpty();
    }

    private ExitCode release(ClientOptions options, ObservedTable observed, ObservedKey seen, ObservedHolder holder)
            throws InterruptedException {
        long token = seenToken == null ? holder.fencingToken() : seenToken;
        if (!yes && token != holder.fencingToken()) {
            return notCurrent(observed, token);
        }
        if (!yes && !isConfirmed(observed, seen, holder)) {
            return fail(ExitCode.DECLINED, "Nothing was released.");
        }
        Audit audit = new Audit(server, errors());
        Optional<String> unwritten = audit.forces(key, seen.grantedKeys(), token, reason);
        if (unwritten.isPresent()) {
            return fail(ExitCode.USAGE, unwritten.get() + " Nothing was released, as it could not be written down.");
        }
        try (NettyTicketingClient client = NettyTicketingClient.open(toLeader(options, observed))) {
            ReleaseOutcome outcome = audit.send(client, seen.grantedKeys(), token);
            return switch (outcome) {
                case ReleaseOutcome.Released _ -> released(audit, observed, token);
                case ReleaseOutcome.NotCurrent _ -> notCurrent(observed, token);
                case ReleaseOutcome.OtherKeySet _,
                        ReleaseOutcome.Moved _,
                        ReleaseOutcome.Refused _,
                        ReleaseOutcome.Unknown _ -> outcomes(json).tell(key, outcome);
            };
        }
    }

    /** What was typed may be the only way there, such as a tunnel: it stays if it has the leader and differs from what nodes tell. */
    private static ClientOptions toLeader(ClientOptions typed, ObservedTable observed) {
        boolean hasLeader = typed.addresses().size() >= observed.nodes().all().size()
                || observed.nodes().leader().filter(leader -> !leader.told()).isPresent();
        return hasLeader && !observed.clientAddresses().containsAll(typed.addresses())
                ? typed
                : typed.withAddresses(observed.clientAddresses());
    }

    /** In production by the key's own name, which no habit types. */
    private boolean isConfirmed(ObservedTable observed, ObservedKey seen, ObservedHolder holder)
            throws InterruptedException {
        List<String> accepted = server.isProduction(observed.clientAddresses())
                ? List.of(KeyText.escaped(key), key.text())
                : List.of("yes");
        errors().line(String.join(
                " ",
                "Release " + words(seen) + " held by " + who(holder) + " (owner "
                        + Long.toUnsignedString(holder.owner()) + ") with token "
                        + Long.toUnsignedString(holder.fencingToken()) + "?",
                observed.isCopy() ? "Who waits for it is not known." : nextWords(seen),
                "The old holder may still be working.",
                "Type " + accepted.getFirst() + " to release:"));
        CompletableFuture<String> answer =
                CompletableFuture.supplyAsync(StandardStreams::readLine, Thread::startVirtualThread);
        // The leader may change while somebody thinks.
        while (!answer.isDone()) {
            var _ = observed.next(POLL_MILLIS);
        }
        return accepted.stream().anyMatch(expected -> expected.equals(answer.join()));
    }

    /** Addresses are not replicated: a follower or a new leader has none. */
    private String who(ObservedHolder holder) {
        return holder.address().isEmpty() ? "a client of unknown address" : names.client(holder.address());
    }

    /** The key, or the whole set that goes with it. */
    private static String words(ObservedKey seen) {
        return seen.grantedKeys().keys().stream().map(Key::toString).collect(Collectors.joining(" + "));
    }

    private String nextWords(ObservedKey seen) {
        if (seen.waiters() == 0) {
            return "Nobody waits for it.";
        }
        return seen.queue().stream().findFirst().map(this::nextWords).orElseGet(() -> seen.waiters() + " wait for it.");
    }

    private String nextWords(ObservedWaiter next) {
        return "It goes to " + names.client(next.address()) + " (owner " + Long.toUnsignedString(next.owner())
                + ") next.";
    }

    private ExitCode released(Audit audit, ObservedTable observed, long token) throws InterruptedException {
        Optional<ObservedHolder> next = observed.key(key, PATIENCE_SECONDS, now -> tokenOf(now) != token)
                .flatMap(now -> Optional.ofNullable(now.holder()));
        if (next.isPresent() && next.get().fencingToken() == token) {
            return tellReleased("released " + key + "; what follows is not yet known", "");
        }
        audit.ended(new RequestStatus.Released(after(next)));
        return next.isEmpty()
                ? tellReleased("released " + key + "; nobody holds it now", "")
                : tellReleased(
                        "released " + key + " and handed to " + who(next.get()) + " with token "
                                + Long.toUnsignedString(next.get().fencingToken()),
                        Long.toUnsignedString(next.get().fencingToken()));
    }

    private static After after(Optional<ObservedHolder> next) {
        return next.<After>map(holder -> new After.HeldBy(holder.owner(), holder.fencingToken(), holder.address()))
                .orElseGet(After.Nobody::new);
    }

    private static long tokenOf(Optional<ObservedKey> key) {
        return key.flatMap(now -> Optional.ofNullable(now.holder()))
                .map(ObservedHolder::fencingToken)
                .orElse(0L);
    }

    private ExitCode tellReleased(String sentence, String nextToken) {
        new Printer(out(), json)
                .print(sentence, "outcome", "released", "key", key.text(), "nextFencingToken", nextToken);
        return ExitCode.OK;
    }

    private ExitCode notCurrent(ObservedTable observed, long token) throws InterruptedException {
        Optional<ObservedKey> seen = observed.key(key, PATIENCE_SECONDS, state -> tokenOf(state) != token);
        if (tokenOf(seen) == token) {
            return notCurrent("Who holds it now is not yet known.");
        }
        return notCurrent(seen.flatMap(state -> Optional.ofNullable(state.holder()))
                .map(holder -> who(holder) + " holds " + key + " now with token "
                        + Long.toUnsignedString(holder.fencingToken()) + ".")
                .orElseGet(() -> "Nobody holds " + key + " now."));
    }

    private ExitCode notCurrent(String now) {
        return outcomes(json)
                .failed(ExitCode.NOT_CURRENT, key, "not current", "Not current: nothing was released. " + now);
    }
}
