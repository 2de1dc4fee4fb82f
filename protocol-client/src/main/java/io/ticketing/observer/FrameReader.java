package io.ticketing.observer;

import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.KeyState;

/**
 * Converts the keys and events in one protobuf frame from a server, like {@link MessageDecoder}, but returns the record
 * types that version 0.1.0 of this library released.
 *
 * @param clock the server's clock when it made the frame
 * @param arrivedNanos when the frame arrived, by the local monotonic clock
 */
public record FrameReader(Clock clock, long arrivedNanos) {
    /** Converts a key with its holder and its waiters. */
    public ObservedKey key(KeyState state) {
        return ReleasedTypes.toReleased(new MessageDecoder(clock, arrivedNanos).key(state));
    }

    /**
     * Converts an event.
     *
     * @throws IllegalArgumentException if this version does not know the event's kind
     */
    public ObservedEvent event(Event event) {
        return ReleasedTypes.toReleased(new MessageDecoder(clock, arrivedNanos).event(event));
    }
}
