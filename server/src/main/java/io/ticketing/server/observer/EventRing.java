package io.ticketing.server.observer;

import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the newest lock requests and their outcomes. The lock table's thread writes it, and any thread may
 * read it. A slow reader can tell from the sequence numbers how many events were overwritten.
 */
final class EventRing implements LockWatcher {
    private final AtomicReferenceArray<@Nullable RingEntry> slots;
    private final int mask;
    private final ConnectionDirectory connections;
    private long lastSequence;
    private volatile long published;
    private volatile long firstKept = 1;

    /** Creates a ring for this many events, which must be a power of two. */
    EventRing(int capacity, ConnectionDirectory connections) {
        if (Integer.bitCount(capacity) != 1) {
            throw new IllegalArgumentException("The capacity must be a power of two, but is " + capacity + ".");
        }
        this.slots = new AtomicReferenceArray<>(capacity);
        this.mask = capacity - 1;
        this.connections = connections;
    }

    @Override
    public void onCommand(Command command, long nowNanos) {
        switch (command) {
            case Command.Request request -> put(new RingEntry.RequestReceived(++lastSequence, nowNanos, request));
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        switch (effect) {
            case Effect.Reply _, Effect.Queued _, Effect.Expired _, Effect.WaiterDropped _, Effect.GrantReturned _ ->
                put(new RingEntry.EffectProduced(++lastSequence, nowNanos, effect, holderOf(effect)));
            case Effect.Lapsed _ -> {}
        }
    }

    /**
     * Looks up the holder of a released grant. This cannot wait until the event is read, because the server remembers a
     * connection that closed long ago only while it holds a lock.
     */
    private @Nullable ConnectionInfo holderOf(Effect effect) {
        return effect instanceof Effect.Released released
                ? connections.find(released.holderConnection()).orElse(null)
                : null;
    }

    private void put(RingEntry recorded) {
        slots.setRelease((int) recorded.sequence() & mask, recorded);
        published = recorded.sequence();
    }

    /** Treats all events so far as overwritten, and frees their memory. Call it only on the lock table's thread. */
    void forgetAll() {
        firstKept = published + 1;
        for (int slot = 0; slot < slots.length(); slot++) {
            slots.setRelease(slot, null);
        }
    }

    int capacity() {
        return slots.length();
    }

    /** Returns the sequence number of the newest event, or 0 before the first event. */
    long published() {
        return published;
    }

    /** Returns the sequence number of the oldest event that has not been overwritten yet. */
    long oldest() {
        return Math.max(firstKept, published - mask);
    }

    /** Returns the event with this sequence number, or null if it has been overwritten. */
    @Nullable
    RingEntry read(long sequence) {
        RingEntry found = slots.getAcquire((int) sequence & mask);
        return found != null && found.sequence() == sequence ? found : null;
    }
}
