package io.ticketing.observer;

import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.Waiter;
import java.util.List;

/**
 * Removes from a protobuf message the fields that {@link MessageDecoder} converts to record components. The remaining
 * fields, including those that only a newer server knows, are stored in the key or event, and {@link MessageEncoder}
 * puts them back. Usually nothing remains, and the shared empty message is returned, so a million keys need no extra
 * memory.
 */
final class OtherFields {
    private OtherFields() {}

    static KeyState of(KeyState state) {
        KeyState.Builder other = state.toBuilder()
                .clearKey()
                .clearHolding()
                .clearHolder()
                .clearWaiters()
                .clearLongestWaitMillis()
                .clearSinceChangeMillis()
                .clearLastRow()
                .clearQueue()
                .clearSetKeys();
        Holder holder = of(state.getHolder());
        if (holder.getSerializedSize() > 0) {
            other.setHolder(holder);
        }
        if (state.getQueueCount() > 0) {
            List<Waiter> queue =
                    state.getQueueList().stream().map(OtherFields::of).toList();
            if (queue.stream().anyMatch(waiter -> waiter.getSerializedSize() > 0)) {
                other.addAllQueue(queue);
            }
        }
        KeyState remaining = other.build();
        return remaining.getSerializedSize() == 0 ? KeyState.getDefaultInstance() : remaining;
    }

    private static Holder of(Holder holder) {
        Holder.Builder other = holder.toBuilder();
        if (MessageDecoder.hasOnlyInheritedAddress(holder)) {
            other.clearInheritedAddress().clearInheritedTokenName();
        }
        return other.clearFencingToken()
                .clearOwner()
                .clearConnection()
                .clearAddress()
                .clearTokenName()
                .clearLeaseMillis()
                .clearLeaseRemainingMillis()
                .clearHeldMillis()
                .clearWire()
                .build();
    }

    private static Waiter of(Waiter waiter) {
        return waiter.toBuilder()
                .clearOwner()
                .clearConnection()
                .clearAddress()
                .clearTokenName()
                .clearWaitedMillis()
                .clearWaitRemainingMillis()
                .clearLeaseMillis()
                .clearSetKeys()
                .clearWire()
                .build();
    }

    /** Every field of an event that this version knows is converted. */
    static Event of(Event event) {
        return event.getUnknownFields().isEmpty()
                ? Event.getDefaultInstance()
                : Event.newBuilder().setUnknownFields(event.getUnknownFields()).build();
    }
}
