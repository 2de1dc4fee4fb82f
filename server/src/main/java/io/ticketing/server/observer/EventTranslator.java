package io.ticketing.server.observer;

import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;

/** Converts the requests and outcomes in the event ring buffer to event messages of the observer protocol. */
final class EventTranslator {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final ConnectionNames names;

    EventTranslator(ConnectionNames names) {
        this.names = names;
    }

    Event translate(RingEntry recorded) {
        Event.Builder event =
                Event.newBuilder().setSequence(recorded.sequence()).setMonotonicNanos(recorded.atNanos());
        switch (recorded) {
            case RingEntry.RequestReceived received -> addRequest(received.command(), event);
            case RingEntry.EffectProduced produced -> {
                addEffect(produced.effect(), event);
                addHolder(produced, event);
            }
        }
        return event.build();
    }

    private void addRequest(Command.Request request, Event.Builder event) {
        keys(request.keys(), event);
        from(request.requester(), event);
        switch (request) {
            case Command.Acquire acquire ->
                event.setKind(EventKind.EVENT_KIND_ACQUIRE_REQUESTED)
                        .setOwner(acquire.owner())
                        .setWaitSeconds(seconds(acquire.waitNanos()))
                        .setLeaseSeconds(seconds(acquire.leaseNanos()));
            case Command.Release release ->
                event.setKind(EventKind.EVENT_KIND_RELEASE_REQUESTED).setFencingToken(release.fencingToken());
        }
    }

    private void addEffect(Effect effect, Event.Builder event) {
        event.setRow(MessageEncoder.row(effect.row()));
        keys(effect.keys(), event);
        switch (effect) {
            case Effect.Reply reply -> reply(reply, event);
            case Effect.Queued queued -> queued(queued, event);
            case Effect.Expired expired ->
                event.setKind(EventKind.EVENT_KIND_EXPIRED)
                        .setOwner(expired.owner())
                        .setFencingToken(expired.fencingToken())
                        .setHeldMillis(millis(expired.heldNanos()));
            case Effect.WaiterDropped dropped -> dropped(dropped, event);
            case Effect.GrantReturned returned ->
                event.setKind(EventKind.EVENT_KIND_GRANT_RETURNED)
                        .setOwner(returned.owner())
                        .setFencingToken(returned.fencingToken());
            case Effect.Lapsed _ -> throw new IllegalStateException("Not an event by itself: " + effect);
        }
    }

    /**
     * Adds whose lock a release has ended. Another connection or address is no evidence of force, because clients
     * reconnect and keep several connections; only the client tokens are. The log keeps a token's name but not the token,
     * which may have been renamed since, so the release of an inherited lock is never called forced.
     */
    private void addHolder(RingEntry.EffectProduced produced, Event.Builder event) {
        ConnectionInfo holder = produced.holder();
        Grantee inherited = produced.effect() instanceof Effect.Released released ? released.inheritedGrantee() : null;
        if (inherited != null) {
            event.setHolderAddress(inherited.address()).setHolderTokenName(inherited.tokenName());
        } else if (holder != null) {
            ConnectionInfo sender = names.find(event.getConnection());
            event.setHolderAddress(holder.remote().toString())
                    .setHolderTokenName(holder.credential().name())
                    .setForced(sender != null && sender.credential().isOtherClientThan(holder.credential()));
        }
    }

    private void reply(Effect.Reply reply, Event.Builder event) {
        from(reply.requester(), event);
        switch (reply) {
            case Effect.Granted granted -> granted(granted, event);
            case Effect.TimedOut timedOut ->
                event.setKind(EventKind.EVENT_KIND_TIMED_OUT)
                        .setOwner(timedOut.owner())
                        .setWaitedMillis(millis(timedOut.waitedNanos()));
            case Effect.Busy busy -> event.setKind(EventKind.EVENT_KIND_BUSY).setOwner(busy.owner());
            case Effect.Released released ->
                event.setKind(EventKind.EVENT_KIND_RELEASED)
                        .setOwner(released.owner())
                        .setFencingToken(released.fencingToken())
                        .setHeldMillis(millis(released.heldNanos()));
            case Effect.NotCurrent notCurrent ->
                event.setKind(EventKind.EVENT_KIND_NOT_CURRENT)
                        .setFencingToken(notCurrent.fencingToken())
                        .setCurrentToken(notCurrent.currentToken())
                        .setCurrentOwner(notCurrent.currentOwner());
            case Effect.OtherKeySet other ->
                event.setKind(EventKind.EVENT_KIND_NOT_CURRENT)
                        .setFencingToken(other.fencingToken())
                        .setCurrentToken(other.fencingToken());
        }
    }

    private static void granted(Effect.Granted granted, Event.Builder event) {
        event.setKind(EventKind.EVENT_KIND_GRANTED)
                .setCause(MessageEncoder.row(granted.cause()))
                .setOwner(granted.owner())
                .setFencingToken(granted.fencingToken())
                .setPreviousToken(granted.previousToken())
                .setLeaseSeconds(seconds(granted.leaseNanos()))
                .setWaitedMillis(millis(granted.waitedNanos()));
    }

    private void queued(Effect.Queued queued, Event.Builder event) {
        from(queued.requester(), event.setKind(EventKind.EVENT_KIND_QUEUED));
        event.setOwner(queued.owner())
                .setWaitSeconds(seconds(queued.waitNanos()))
                .setLeaseSeconds(seconds(queued.leaseNanos()))
                .setQueuePosition(queued.position());
    }

    private void dropped(Effect.WaiterDropped dropped, Event.Builder event) {
        from(dropped.requester(), event.setKind(EventKind.EVENT_KIND_WAITER_DROPPED));
        event.setOwner(dropped.owner()).setWaitedMillis(millis(dropped.waitedNanos()));
    }

    private void from(Requester requester, Event.Builder event) {
        event.setConnection(requester.connection());
        ConnectionInfo info = names.find(requester.connection());
        if (info != null) {
            event.setAddress(info.remote().toString())
                    .setTokenName(info.credential().name())
                    .setWire(info.wire().label());
            // On wire 0.3 replies are matched by the owner; only 0.4 has request ids.
            event.setRequestId(info.wire() == WireVersion.V0_4 ? requester.correlation() : 0);
        }
    }

    private static void keys(KeySet keys, Event.Builder event) {
        for (Key key : keys.keys()) {
            event.addKeys(MessageEncoder.bytes(key));
        }
    }

    /**
     * Rounds up to the seconds that the client asked for, because a wait on wire 0.4 is slightly shorter than
     * requested.
     */
    private static int seconds(long nanos) {
        return (int) Math.ceilDiv(nanos, NANOS_PER_SECOND);
    }

    private static long millis(long nanos) {
        return nanos / NANOS_PER_MILLI;
    }
}
