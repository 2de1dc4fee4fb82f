package io.ticketing.app.replay;

import io.ticketing.app.recording.Recording;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.Map;

/** The keys that a recording shows at any of its instants. Used by one thread at a time. */
public final class KeysThen {
    private final StoreSeeker projector;
    private final ShownKeys keys = new ShownKeys();

    /** Of this one, which stays open. */
    public KeysThen(Recording recording) {
        this.projector = new StoreSeeker(recording, 0);
        var _ = projector.store().listen(keys);
    }

    /**
     * The keys as they were shown at this instant of the recording's clock.
     *
     * @throws java.io.UncheckedIOException if the file cannot be read any more
     */
    public Map<Key, ObservedKey> at(long nanos) {
        boolean hasArrived = false;
        while (!hasArrived) {
            hasArrived = projector.goTowards(nanos, Integer.MAX_VALUE);
        }
        return Map.copyOf(keys.all());
    }
}
