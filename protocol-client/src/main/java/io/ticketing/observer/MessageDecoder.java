package io.ticketing.observer;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.Waiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys and events in one protobuf frame of the observer protocol to Java records. Ages and remaining
 * durations become instants of the local monotonic clock, counted from the frame's own instant. {@link MessageEncoder}
 * converts the records back.
 *
 * @param clock the server's clock when it made the frame
 * @param arrivedNanos the same moment by the local monotonic clock; the frame's arrival will do if it was not delayed
 */
public record MessageDecoder(Clock clock, long arrivedNanos) {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** Durations are capped at a century, so that no instant overflows. */
    private static final long MAX_MILLIS = 100L * 365 * 24 * 3_600 * 1_000;

    /** Converts a key with its holder and its waiters. */
    public ReportedKey key(KeyState state) {
        return new ReportedKey(
                key(state.getKey()),
                holding(state),
                state.hasHolder() ? holder(state.getHolder()) : null,
                state.getWaiters(),
                ago(state.getLongestWaitMillis()),
                ago(state.getSinceChangeMillis()),
                row(state.getLastRow()),
                state.getQueueCount() == 0
                        ? List.of()
                        : state.getQueueList().stream().map(this::waiter).toList(),
                keys(state.getSetKeysList()),
                OtherFields.of(state));
    }

    private static ObservedKey.Holding holding(KeyState state) {
        return switch (state.getHolding()) {
            case HOLDING_HELD, UNRECOGNIZED -> ObservedKey.Holding.HELD;
            case HOLDING_EXPIRED -> ObservedKey.Holding.EXPIRED;
            case HOLDING_FREE -> ObservedKey.Holding.FREE;
        };
    }

    /** Converts a holder. Its client address is interned, because a million keys share a few addresses. */
    private ObservedHolder holder(Holder holder) {
        boolean isInherited = hasOnlyInheritedAddress(holder);
        String client = isInherited
                ? ClientAddress.of(holder.getInheritedTokenName(), holder.getInheritedAddress())
                : ClientAddress.of(holder.getTokenName(), holder.getAddress());
        return new ObservedHolder(
                holder.getFencingToken(),
                holder.getOwner(),
                isInherited ? ObservedHolder.EARLIER_CONNECTION : holder.getConnection(),
                client.intern(),
                holder.getLeaseMillis(),
                ahead(holder.getLeaseRemainingMillis()),
                ago(holder.getHeldMillis()),
                wire(holder.getWire()));
    }

    static boolean hasOnlyInheritedAddress(Holder holder) {
        return holder.getAddress().isEmpty() && !holder.getInheritedAddress().isEmpty();
    }

    private ObservedWaiter waiter(Waiter waiter) {
        return new ObservedWaiter(
                waiter.getOwner(),
                waiter.getConnection(),
                ClientAddress.of(waiter.getTokenName(), waiter.getAddress()),
                ago(waiter.getWaitedMillis()),
                ahead(waiter.getWaitRemainingMillis()),
                waiter.getLeaseMillis(),
                keys(waiter.getSetKeysList()),
                wire(waiter.getWire()));
    }

    /** Returns whether this version knows the event's kind. A newer server may send others. */
    public static boolean isKnown(Event event) {
        return event.getKind() != EventKind.EVENT_KIND_UNSPECIFIED && event.getKind() != EventKind.UNRECOGNIZED;
    }

    /**
     * Converts an event.
     *
     * @throws IllegalArgumentException if this version does not know the event's kind
     */
    public ReportedEvent event(Event event) {
        long ageNanos = Math.max(0, clock.getMonotonicNanos() - event.getMonotonicNanos());
        return event(event, arrivedNanos - ageNanos, clock.getWallMillis() - ageNanos / NANOS_PER_MILLI);
    }

    /**
     * Converts an event whose time is already known.
     *
     * @throws IllegalArgumentException if this version does not know the event's kind
     */
    public static ReportedEvent event(Event event, long atNanos, long wallMillis) {
        return new ReportedEvent(
                event.getSequence(),
                kind(event.getKind()),
                rowOrNull(event.getRow()),
                rowOrNull(event.getCause()),
                atNanos,
                wallMillis,
                keys(event.getKeysList()),
                event.getOwner(),
                event.getFencingToken(),
                event.getPreviousToken(),
                event.getConnection(),
                sharedAddress(event.getTokenName(), event.getAddress()),
                event.getWaitSeconds(),
                event.getLeaseSeconds(),
                event.getWaitedMillis(),
                event.getHeldMillis(),
                event.getQueuePosition(),
                event.getCurrentToken(),
                event.getCurrentOwner(),
                wire(event.getWire()),
                event.getRequestId(),
                sharedAddress(event.getHolderTokenName(), event.getHolderAddress()),
                event.getForced(),
                OtherFields.of(event));
    }

    private static String sharedAddress(String tokenName, String address) {
        return address.isEmpty() ? "" : ClientAddress.of(tokenName, address).intern();
    }

    private static ObservedEvent.Kind kind(EventKind kind) {
        return switch (kind) {
            case EVENT_KIND_ACQUIRE_REQUESTED -> ObservedEvent.Kind.ACQUIRE_REQUESTED;
            case EVENT_KIND_RELEASE_REQUESTED -> ObservedEvent.Kind.RELEASE_REQUESTED;
            case EVENT_KIND_QUEUED -> ObservedEvent.Kind.QUEUED;
            case EVENT_KIND_GRANTED -> ObservedEvent.Kind.GRANTED;
            case EVENT_KIND_TIMED_OUT -> ObservedEvent.Kind.TIMED_OUT;
            case EVENT_KIND_BUSY -> ObservedEvent.Kind.BUSY;
            case EVENT_KIND_RELEASED -> ObservedEvent.Kind.RELEASED;
            case EVENT_KIND_NOT_CURRENT -> ObservedEvent.Kind.NOT_CURRENT;
            case EVENT_KIND_EXPIRED -> ObservedEvent.Kind.EXPIRED;
            case EVENT_KIND_WAITER_DROPPED -> ObservedEvent.Kind.WAITER_DROPPED;
            case EVENT_KIND_GRANT_RETURNED -> ObservedEvent.Kind.GRANT_RETURNED;
            case EVENT_KIND_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException(kind.name());
        };
    }

    private static Key key(ByteString bytes) {
        Key key = Key.adopt(bytes.toByteArray());
        // Only the factory that copies says what is wrong with a key.
        return key != null ? key : Key.ofBytes(bytes.toByteArray());
    }

    /**
     * Converts a list of keys. Nearly all lists have at most one key, and those use the list classes that need the
     * least memory.
     */
    public static List<Key> keys(List<ByteString> list) {
        return switch (list.size()) {
            case 0 -> List.of();
            case 1 -> List.of(key(list.get(0)));
            default -> list.stream().map(MessageDecoder::key).toList();
        };
    }

    /**
     * Converts the name of the specification's rule that last changed a key. A rule that only a newer server knows
     * becomes {@code EXPIRY}, which is not tied to a request either.
     */
    private static MatrixRow row(Row row) {
        MatrixRow known = rowOrNull(row);
        return known == null ? MatrixRow.EXPIRY : known;
    }

    private static @Nullable MatrixRow rowOrNull(Row row) {
        return switch (row) {
            case ROW_A1 -> MatrixRow.A1;
            case ROW_A2 -> MatrixRow.A2;
            case ROW_A3 -> MatrixRow.A3;
            case ROW_A4 -> MatrixRow.A4;
            case ROW_A5 -> MatrixRow.A5;
            case ROW_R1 -> MatrixRow.R1;
            case ROW_R2 -> MatrixRow.R2;
            case ROW_R3 -> MatrixRow.R3;
            case ROW_R4 -> MatrixRow.R4;
            case ROW_EXPIRY -> MatrixRow.EXPIRY;
            case ROW_DISCONNECT -> MatrixRow.DISCONNECT;
            case ROW_UNSPECIFIED, UNRECOGNIZED -> null;
        };
    }

    private static WireVersion wire(String label) {
        return label.equals(WireVersion.V0_4.label()) ? WireVersion.V0_4 : WireVersion.V0_3;
    }

    private long ahead(long unsignedMillis) {
        return arrivedNanos + nanos(unsignedMillis);
    }

    private long ago(long unsignedMillis) {
        return arrivedNanos - nanos(unsignedMillis);
    }

    private static long nanos(long unsignedMillis) {
        return (unsignedMillis < 0 ? MAX_MILLIS : Math.min(unsignedMillis, MAX_MILLIS)) * NANOS_PER_MILLI;
    }
}
