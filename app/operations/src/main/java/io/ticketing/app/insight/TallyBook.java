package io.ticketing.app.insight;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The tallies of the subjects that hurt lately, a bounded number: another one takes the place of the calmest. */
final class TallyBook {
    private final int limit;
    private final LinkedHashMap<Subject, Tally> tallies = new LinkedHashMap<>(64, 0.75f, true);
    private long leftOut;

    TallyBook(int limit) {
        this.limit = limit;
    }

    /** Counts what hurts; the subject has a tally from now on. */
    void hurt(Subject subject, long atNanos, Consumer<Slot> count) {
        Tally tally = tallies.get(subject);
        if (tally == null) {
            tally = new Tally();
            tallies.put(subject, tally);
            dropCalmest();
        }
        tally.note(atNanos, count);
    }

    /** Counts what hurts nobody by itself, if the subject has a tally. */
    void calm(Subject subject, long atNanos, Consumer<Slot> count) {
        Tally tally = tallies.get(subject);
        if (tally != null) {
            tally.note(atNanos, count);
        }
    }

    private void dropCalmest() {
        if (tallies.size() > limit) {
            var _ = tallies.pollFirstEntry();
            leftOut++;
        }
    }

    /** Does not make it look lively. */
    boolean has(Subject subject) {
        return tallies.containsKey(subject);
    }

    int limit() {
        return limit;
    }

    void forEach(BiConsumer<Subject, Tally> visitor) {
        for (Map.Entry<Subject, Tally> entry : tallies.entrySet()) {
            visitor.accept(entry.getKey(), entry.getValue());
        }
    }

    /** How many tallies were given up for others. */
    long leftOut() {
        return leftOut;
    }

    void clear() {
        tallies.clear();
        leftOut = 0;
    }
}
