package io.ticketing.app.insight.series;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What happened lately, in slots of equal length. What is older than the window is overwritten; what comes too late for it is
 * left out. Instants are monotonic nanoseconds. One thread at a time.
 */
public final class SlidingWindow<T> {
    private final long slotNanos;
    private final Supplier<T> empty;
    private final List<@Nullable Slot<T>> slots;

    /** @param index how many lengths of a slot lie between the clock's origin and its beginning */
    private record Slot<T>(long index, T content) {}

    /** @param empty makes the content of a slot in which nothing has happened */
    public SlidingWindow(long windowNanos, int slots, Supplier<T> empty) {
        this.slotNanos = Math.max(1, windowNanos / slots);
        this.empty = empty;
        this.slots = new ArrayList<>(Collections.nCopies(slots, null));
    }

    /** The slot of this instant, to count in; one that nobody reads where a newer one has taken its place. */
    public T at(long nanos) {
        long index = Math.floorDiv(nanos, slotNanos);
        int place = Math.floorMod(index, slots.size());
        Slot<T> slot = slots.get(place);
        if (slot == null || slot.index() < index) {
            slots.set(place, new Slot<>(index, empty.get()));
        }
        return content(index);
    }

    /** All slots of the window that ends now, the oldest first. */
    public List<T> upTo(long nowNanos) {
        long newest = Math.floorDiv(nowNanos, slotNanos);
        return LongStream.rangeClosed(newest - slots.size() + 1, newest)
                .mapToObj(this::content)
                .toList();
    }

    /** Hands each slot that a span reaches into the nanoseconds of the span that lie in it. */
    public void spread(long fromNanos, long toNanos, ObjLongConsumer<T> count) {
        long at = Math.max(fromNanos, beginNanos(toNanos));
        while (at < toNanos) {
            long end = Math.min(toNanos, (Math.floorDiv(at, slotNanos) + 1) * slotNanos);
            count.accept(at(at), end - at);
            at = end;
        }
    }

    /** Hands over each slot of the window that ends now in which something was counted, with its beginning; in no order. */
    public void forEach(long nowNanos, ObjLongConsumer<T> read) {
        long beginNanos = beginNanos(nowNanos);
        for (Slot<T> slot : slots) {
            if (slot != null && slot.index() * slotNanos >= beginNanos) {
                read.accept(slot.content(), slot.index() * slotNanos);
            }
        }
    }

    /** Where the oldest slot of the window that ends now begins. */
    public long beginNanos(long nowNanos) {
        return (Math.floorDiv(nowNanos, slotNanos) - slots.size() + 1) * slotNanos;
    }

    private T content(long index) {
        Slot<T> slot = slots.get(Math.floorMod(index, slots.size()));
        return slot != null && slot.index() == index ? slot.content() : empty.get();
    }
}
