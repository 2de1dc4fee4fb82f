package io.ticketing.observer;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.Holding;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.Waiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys and events back into the protobuf messages that {@link MessageDecoder} made them from. This class is
 * thread-safe.
 */
public final class MessageEncoder {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private MessageEncoder() {}

    /**
     * Returns the instant that the ages and remaining durations in the message from {@link #key} refer to. It is the
     * latest of the key's last change, its grant and the arrivals of its waiters. All instants of a decoded key are
     * whole milliseconds apart, so they survive the conversion exactly.
     */
    public static long asOfNanos(ReportedKey key) {
        long latest = later(key.changedNanos(), key.oldestWaiterSinceNanos());
        if (key.holder() != null) {
            latest = later(latest, key.holder().grantedNanos());
        }
        for (ObservedWaiter waiter : key.queue()) {
            latest = later(latest, waiter.queuedNanos());
        }
        return latest;
    }

    /**
     * Converts a key to its protobuf message, whose ages and remaining durations refer to the instant
     * {@link #asOfNanos}.
     */
    public static KeyState key(ReportedKey key) {
        long asOfNanos = asOfNanos(key);
        KeyState.Builder state = key.otherFields().toBuilder()
                .setKey(bytes(key.key()))
                .setHolding(holding(key.holding()))
                .setWaiters(key.waiters())
                .setLongestWaitMillis(millisBetween(key.oldestWaiterSinceNanos(), asOfNanos))
                .setSinceChangeMillis(millisBetween(key.changedNanos(), asOfNanos))
                .setLastRow(row(key.lastRow()))
                .clearQueue()
                .addAllSetKeys(keys(key.setKeys()));
        if (key.holder() != null) {
            state.setHolder(holder(key.holder(), key.otherFields().getHolder(), asOfNanos));
        }
        List<Waiter> otherFields = key.otherFields().getQueueList();
        for (int i = 0; i < key.queue().size(); i++) {
            Waiter other = i < otherFields.size() ? otherFields.get(i) : Waiter.getDefaultInstance();
            state.addQueue(waiter(key.queue().get(i), other, asOfNanos));
        }
        return state.build();
    }

    private static Holder holder(ObservedHolder holder, Holder otherFields, long asOfNanos) {
        Holder.Builder message = otherFields.toBuilder();
        String address = ClientAddress.withoutName(holder.address());
        String tokenName = ClientAddress.tokenName(holder.address());
        if (holder.connection() == ObservedHolder.EARLIER_CONNECTION) {
            message.setInheritedAddress(address).setInheritedTokenName(tokenName);
        } else {
            message.setConnection(holder.connection()).setAddress(address).setTokenName(tokenName);
        }
        return message.setFencingToken(holder.fencingToken())
                .setOwner(holder.owner())
                .setLeaseMillis(holder.leaseMillis())
                .setLeaseRemainingMillis(millisBetween(asOfNanos, holder.leaseEndsNanos()))
                .setHeldMillis(millisBetween(holder.grantedNanos(), asOfNanos))
                .setWire(holder.wire().label())
                .build();
    }

    private static Waiter waiter(ObservedWaiter waiter, Waiter otherFields, long asOfNanos) {
        return otherFields.toBuilder()
                .setOwner(waiter.owner())
                .setConnection(waiter.connection())
                .setAddress(ClientAddress.withoutName(waiter.address()))
                .setTokenName(ClientAddress.tokenName(waiter.address()))
                .setLeaseMillis(waiter.leaseMillis())
                .setWaitedMillis(millisBetween(waiter.queuedNanos(), asOfNanos))
                .setWaitRemainingMillis(millisBetween(asOfNanos, waiter.waitEndsNanos()))
                .addAllSetKeys(keys(waiter.setKeys()))
                .setWire(waiter.wire().label())
                .build();
    }

    /** Converts an event, without its time: the message has a field only for the server's own monotonic clock. */
    public static Event event(ReportedEvent event) {
        return event.otherFields().toBuilder()
                .setKind(kind(event.kind()))
                .setRow(row(event.row()))
                .setCause(row(event.cause()))
                .addAllKeys(keys(event.keys()))
                .setSequence(event.sequence())
                .setOwner(event.owner())
                .setFencingToken(event.fencingToken())
                .setPreviousToken(event.previousToken())
                .setConnection(event.connection())
                .setAddress(ClientAddress.withoutName(event.address()))
                .setTokenName(ClientAddress.tokenName(event.address()))
                .setWaitSeconds(event.waitSeconds())
                .setLeaseSeconds(event.leaseSeconds())
                .setWaitedMillis(event.waitedMillis())
                .setHeldMillis(event.heldMillis())
                .setQueuePosition(event.queuePosition())
                .setCurrentToken(event.currentToken())
                .setCurrentOwner(event.currentOwner())
                .setRequestId(event.requestId())
                .setHolderAddress(ClientAddress.withoutName(event.holderAddress()))
                .setHolderTokenName(ClientAddress.tokenName(event.holderAddress()))
                .setForced(event.forced())
                .setWire(event.wire().label())
                .build();
    }

    /** Returns the bytes of each key. */
    public static List<ByteString> keys(List<Key> keys) {
        return switch (keys.size()) {
            case 0 -> List.of();
            case 1 -> List.of(bytes(keys.get(0)));
            default -> keys.stream().map(MessageEncoder::bytes).toList();
        };
    }

    /** Returns the bytes of a key. */
    public static ByteString bytes(Key key) {
        return ByteString.copyFrom(key.bytes());
    }

    /**
     * Converts the name of a rule of the lock specification, such as A4, to its protobuf constant. Null becomes
     * {@code ROW_UNSPECIFIED}.
     */
    public static Row row(@Nullable MatrixRow row) {
        if (row == null) {
            return Row.ROW_UNSPECIFIED;
        }
        return switch (row) {
            case A1 -> Row.ROW_A1;
            case A2 -> Row.ROW_A2;
            case A3 -> Row.ROW_A3;
            case A4 -> Row.ROW_A4;
            case A5 -> Row.ROW_A5;
            case R1 -> Row.ROW_R1;
            case R2 -> Row.ROW_R2;
            case R3 -> Row.ROW_R3;
            case R4 -> Row.ROW_R4;
            case EXPIRY -> Row.ROW_EXPIRY;
            case DISCONNECT -> Row.ROW_DISCONNECT;
        };
    }

    private static Holding holding(ObservedKey.Holding holding) {
        return switch (holding) {
            case HELD -> Holding.HOLDING_HELD;
            case EXPIRED -> Holding.HOLDING_EXPIRED;
            case FREE -> Holding.HOLDING_FREE;
        };
    }

    private static EventKind kind(ObservedEvent.Kind kind) {
        return switch (kind) {
            case ACQUIRE_REQUESTED -> EventKind.EVENT_KIND_ACQUIRE_REQUESTED;
            case RELEASE_REQUESTED -> EventKind.EVENT_KIND_RELEASE_REQUESTED;
            case QUEUED -> EventKind.EVENT_KIND_QUEUED;
            case GRANTED -> EventKind.EVENT_KIND_GRANTED;
            case TIMED_OUT -> EventKind.EVENT_KIND_TIMED_OUT;
            case BUSY -> EventKind.EVENT_KIND_BUSY;
            case RELEASED -> EventKind.EVENT_KIND_RELEASED;
            case NOT_CURRENT -> EventKind.EVENT_KIND_NOT_CURRENT;
            case EXPIRED -> EventKind.EVENT_KIND_EXPIRED;
            case WAITER_DROPPED -> EventKind.EVENT_KIND_WAITER_DROPPED;
            case GRANT_RETURNED -> EventKind.EVENT_KIND_GRANT_RETURNED;
        };
    }

    private static long later(long nanos, long otherNanos) {
        return nanos - otherNanos >= 0 ? nanos : otherNanos;
    }

    private static long millisBetween(long fromNanos, long toNanos) {
        return Math.max(0, toNanos - fromNanos) / NANOS_PER_MILLI;
    }
}
