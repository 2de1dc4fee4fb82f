package io.ticketing.app.cli.servers;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of a single server's locks up to date until that server stops. See the final state in
 * {@code docs/observer.md}. Updates from the server must arrive on one thread; any thread may wait for the results.
 */
final class ServerCopy implements Consumer<Signal> {
    private final CompletableFuture<Optional<String>> begun = new CompletableFuture<>();
    private final CompletableFuture<Result> ended = new CompletableFuture<>();
    private final KeyMirror keys = new KeyMirror();
    private String serverId = "";
    private long highestToken;
    private boolean connected;
    private boolean hasKeys;
    private boolean hasFigures;
    private boolean followsEmptyDelta;

    /**
     * The last known state of the server.
     *
     * @param highestToken the highest token seen; it is never negative, because a single server's tokens stay far below
     *     2^63
     * @param doubt why the last grants may be missing; empty if the server confirmed its final state
     */
    record Result(List<InitialHolder> holders, long highestToken, Optional<String> doubt) {}

    /** Waits until all keys have been read once. Returns an error message if they cannot be read. */
    Optional<String> awaitSnapshot() throws InterruptedException {
        return valueOf(begun);
    }

    /** Waits until the server stops. Call it after {@link #awaitSnapshot}. */
    Result awaitEnd() throws InterruptedException {
        return valueOf(ended);
    }

    private static <T> T valueOf(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void accept(Signal signal) {
        Changes changes = Changes.of(signal);
        keys.apply(changes);
        changes.keys().forEach(this::noteToken);
        switch (signal) {
            case Signal.Connected(HostPort address, Welcome welcome) -> onWelcome(address, welcome);
            case Signal.Snapshot _ -> hasKeys = true;
            case Signal.Figures told -> read(told.figures());
            // The next connection attempt shows whether the server has stopped or only the connection broke.
            case Signal.Lost _ when connected -> connected = false;
            case Signal.Lost lost -> end(Optional.of(lost.problem().toString()));
            case Signal.Refused refused -> end(Optional.of(refused.problem().toString()));
            case Signal.Connecting _, Signal.Silent _, Signal.Heard _ -> {}
            case Signal.Delta _, Signal.Events _, Signal.RoundTrip _ -> {}
        }
        // Only the statistics say whether the server may have forgotten locks.
        if (hasKeys && hasFigures) {
            begun.complete(Optional.empty());
        }
        followsEmptyDelta = signal instanceof Signal.Delta delta
                && delta.changed().isEmpty()
                && delta.gone().isEmpty();
    }

    private void onWelcome(HostPort address, Welcome welcome) {
        if (hasKeys && !welcome.getServerId().equals(serverId)) {
            end(Optional.of("Another server has started at " + address + ". Stop it."));
        } else if (welcome.hasRelay()) {
            end(Optional.of(
                    address + " is a relay, which may not know all locks. Give the server's own observer address."));
        } else if (welcome.getMode() != Mode.MODE_SINGLE) {
            end(Optional.of(address + " is a node of a cluster. Give the observer address of a single server."));
        }
        serverId = welcome.getServerId();
        connected = true;
    }

    private void noteToken(ReportedKey key) {
        if (key.holder() != null) {
            highestToken = Math.max(highestToken, key.holder().fencingToken());
        }
    }

    private void read(NodeFigures figures) {
        hasFigures = true;
        highestToken = Math.max(highestToken, figures.getHighestToken());
        if (figures.getGraceMillis() > 0) {
            end(Optional.of("The server has crashed and may have forgotten locks. Wait until it grants again, in "
                    + Math.ceilDiv(figures.getGraceMillis(), 1_000) + " s."));
        }
        // A stopping server sends its last statistics to every observer. The copy is complete only if an empty list of
        // changed keys came just before them, which proves that no update for this subscription was dropped.
        if (figures.getRole() == Role.ROLE_STOPPED && followsEmptyDelta) {
            end(Optional.empty());
        }
    }

    private void end(Optional<String> doubt) {
        begun.complete(doubt);
        ended.complete(new Result(holders(), highestToken, doubt));
    }

    /**
     * Returns the grants without duplicates, since a grant of several keys is reported with each of its keys. In an
     * incomplete copy, such a grant may share a key with a later grant; the earlier grant has then ended and is left
     * out.
     */
    private List<InitialHolder> holders() {
        List<InitialHolder> grants = keys.all().values().stream()
                .flatMap(ServerCopy::grantOf)
                .sorted(Comparator.comparingLong(InitialHolder::fencingToken))
                .toList();
        List<InitialHolder> holders = new ArrayList<>();
        Set<Key> taken = new HashSet<>();
        for (InitialHolder grant : grants.reversed()) {
            if (Collections.disjoint(taken, grant.keys().keys())) {
                taken.addAll(grant.keys().keys());
                holders.add(grant);
            }
        }
        return holders.reversed();
    }

    private static Stream<InitialHolder> grantOf(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder == null || key.holding() != ObservedKey.Holding.HELD
                ? Stream.empty()
                : Stream.of(new InitialHolder(
                        key.grantedKeys(),
                        holder.owner(),
                        holder.fencingToken(),
                        holder.grantedNanos(),
                        TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()),
                        granteeOf(holder)));
    }

    private static @Nullable Grantee granteeOf(ObservedHolder holder) {
        String client = holder.address();
        return client.isEmpty()
                ? null
                : new Grantee(ClientAddress.withoutName(client), ClientAddress.tokenName(client), holder.wire());
    }
}
