package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The requests that the cluster has received, numbered from 0.
 *
 * <p>A request's number also serves as its owner id within the cluster, because the owner is all that the log records
 * about a client. A fencing token could not identify the client: a leader that is cut off may choose the same token as
 * its successor, for a grant that is never committed.
 */
final class ClusterRequests {
    private final List<SentRequest> requests = new ArrayList<>();
    private final SortedSet<Key> keys = new TreeSet<>();

    /** Numbers the request and returns its command. */
    Command.Request add(SentRequest request, long connection) {
        int number = requests.size();
        requests.add(request);
        keys.addAll(request.keys().keys());
        Requester requester = new Requester(connection, number);
        return switch (request) {
            case SentRequest.Acquire acquire ->
                new Command.Acquire(
                        requester,
                        acquire.keys(),
                        number,
                        TimeUnit.SECONDS.toNanos(acquire.waitSeconds()),
                        TimeUnit.SECONDS.toNanos(acquire.leaseSeconds()));
            case SentRequest.Release release -> new Command.Release(requester, release.keys(), release.fencingToken());
        };
    }

    /** Returns every key that a request has named, in byte order. That is much faster than listing a lock table. */
    Stream<Key> keys() {
        return keys.stream();
    }

    SentRequest get(long number) {
        return requests.get(Math.toIntExact(number));
    }

    /** Returns the effect in a scenario's terms, or empty if no step can expect it. */
    Optional<StepEffect> translate(Effect effect) {
        return switch (effect) {
            case Effect.Queued queued -> ofAcquire(queued, StepOutcome.QUEUED, queued.owner(), 0);
            case Effect.Granted granted ->
                ofAcquire(granted, StepOutcome.GRANTED, granted.owner(), granted.fencingToken());
            case Effect.TimedOut timedOut -> ofAcquire(timedOut, StepOutcome.TIMED_OUT, timedOut.owner(), 0);
            case Effect.Busy busy -> ofAcquire(busy, StepOutcome.BUSY, busy.owner(), 0);
            case Effect.WaiterDropped dropped -> ofAcquire(dropped, StepOutcome.DROPPED, dropped.owner(), 0);
            case Effect.Released released ->
                ofRelease(released, StepOutcome.RELEASED, ownerOf(released.owner()), released.fencingToken());
            case Effect.NotCurrent refused -> ofRelease(refused, StepOutcome.NOT_CURRENT, 0, refused.fencingToken());
            case Effect.OtherKeySet other -> ofRelease(other, StepOutcome.NOT_CURRENT, 0, other.fencingToken());
            case Effect.Expired expired ->
                Optional.of(new StepEffect(
                        expired.row(),
                        StepOutcome.EXPIRED,
                        get(expired.owner()).actor(),
                        null,
                        expired.keys(),
                        ownerOf(expired.owner()),
                        expired.fencingToken()));
            case Effect.Lapsed _, Effect.GrantReturned _ -> Optional.empty();
        };
    }

    private Optional<StepEffect> ofAcquire(Effect effect, StepOutcome outcome, long number, long token) {
        SentRequest asked = get(number);
        return Optional.of(
                new StepEffect(effect.row(), outcome, asked.actor(), asked, effect.keys(), ownerOf(number), token));
    }

    private Optional<StepEffect> ofRelease(Effect.Reply reply, StepOutcome outcome, long owner, long token) {
        SentRequest asked = get(reply.requester().correlation());
        return Optional.of(new StepEffect(reply.row(), outcome, asked.actor(), asked, reply.keys(), owner, token));
    }

    /** Returns the owner id that the client sent with this acquire. */
    private long ownerOf(long number) {
        return ((SentRequest.Acquire) get(number)).owner();
    }
}
