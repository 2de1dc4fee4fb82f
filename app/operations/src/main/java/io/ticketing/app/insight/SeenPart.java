package io.ticketing.app.insight;

import java.util.List;

/**
 * The part of a window in which events were seen. Immutable.
 *
 * @param seconds its length, at least 1
 * @param slots how many slots of the window it reaches into, the newest ones
 */
record SeenPart(double seconds, int slots) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** Since this instant; the last slot of a window is still being filled. */
    static SeenPart of(Window window, long firstNanos, long nowNanos) {
        long filling = Math.floorMod(nowNanos, window.slotNanos());
        long covered = window.slotNanos() * (Window.SLOTS - 1) + filling;
        long nanos = Math.max(NANOS_PER_SECOND, Math.min(covered, nowNanos - firstNanos));
        long slots = Math.floorDiv(nowNanos, window.slotNanos()) - Math.floorDiv(firstNanos, window.slotNanos()) + 1;
        return new SeenPart(nanos / (double) NANOS_PER_SECOND, (int) Math.clamp(slots, 1, Window.SLOTS));
    }

    <T> List<T> of(List<T> allSlots) {
        return allSlots.subList(allSlots.size() - slots, allSlots.size());
    }
}
