package io.ticketing.app.operations.analysis.series;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of time slots of equal length. Slots older than the window are overwritten, and data that arrives too
 * late for the window is discarded. Times are monotonic nanoseconds. This class is not thread-safe.
 */
public final class SlidingWindow<T> {
    private final long slotNanos;
    private final Supplier<T> empty;
    private final List<@Nullable Slot<T>> slots;

    /** The slot that was opened last, to which nearly all data belongs. */
    private @Nullable Slot<T> last;

    /**
     * One slot of the buffer.
     *
     * @param index the start time of the slot divided by the slot length
     */
    private record Slot<T>(long index, T content) {}

    /**
     * Creates an empty window.
     *
     * @param empty creates the content of an empty slot
     */
    public SlidingWindow(long windowNanos, int slots, Supplier<T> empty) {
        this.slotNanos = Math.max(1, windowNanos / slots);
        this.empty = empty;
        this.slots = new ArrayList<>(Collections.nCopies(slots, null));
    }

    /**
     * Returns the slot that contains this time, so that the caller can update it. If a newer slot has already
     * overwritten it, returns a temporary slot that is never read.
     */
    public T at(long nanos) {
        if (last != null && nanos >= last.index() * slotNanos && nanos < (last.index() + 1) * slotNanos) {
            return last.content();
        }
        long index = Math.floorDiv(nanos, slotNanos);
        int place = Math.floorMod(index, slots.size());
        Slot<T> slot = slots.get(place);
        if (slot == null || slot.index() < index) {
            slot = new Slot<>(index, empty.get());
            slots.set(place, slot);
            last = slot;
        }
        return slot.index() == index ? slot.content() : empty.get();
    }

    /** Returns all slots of the window that ends now, oldest first. */
    public List<T> upTo(long nowNanos) {
        long newest = Math.floorDiv(nowNanos, slotNanos);
        return LongStream.rangeClosed(newest - slots.size() + 1, newest)
                .mapToObj(this::content)
                .toList();
    }

    /**
     * Calls {@code read} for each used slot of the window that ends now, with the slot's start time. The order is
     * unspecified.
     */
    public void forEach(long nowNanos, ObjLongConsumer<T> read) {
        long beginNanos = beginNanos(nowNanos);
        for (Slot<T> slot : slots) {
            if (slot != null && slot.index() * slotNanos >= beginNanos) {
                read.accept(slot.content(), slot.index() * slotNanos);
            }
        }
    }

    /** Returns the start of the oldest slot of the window that ends now. */
    public long beginNanos(long nowNanos) {
        return (Math.floorDiv(nowNanos, slotNanos) - slots.size() + 1) * slotNanos;
    }

    private T content(long index) {
        Slot<T> slot = slots.get(Math.floorMod(index, slots.size()));
        return slot != null && slot.index() == index ? slot.content() : empty.get();
    }
}
