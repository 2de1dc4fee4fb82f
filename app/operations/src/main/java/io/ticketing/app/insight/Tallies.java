package io.ticketing.app.insight;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The figures of keys and of everybody, and what they come to. */
final class Tallies {
    private final Map<Grouping, TallyBook> books = new EnumMap<>(Grouping.class);
    private final SlotSummer summary = new SlotSummer();

    Tallies(Limits limits) {
        for (Grouping grouping : Grouping.values()) {
            books.put(grouping, new TallyBook(grouping == Grouping.KEY ? limits.keys() : limits.others()));
        }
    }

    TallyBook book(Grouping grouping) {
        return books.getOrDefault(grouping, new TallyBook(0));
    }

    /** Counts for each key. */
    void hurtKeys(List<Key> keys, long atNanos, Consumer<Slot> count) {
        keys.forEach(key -> book(Grouping.KEY).hurt(new Subject.OfKey(key), atNanos, count));
    }

    void calmKeys(List<Key> keys, long atNanos, Consumer<Slot> count) {
        keys.forEach(key -> book(Grouping.KEY).calm(new Subject.OfKey(key), atNanos, count));
    }

    /** Counts for an owner, and where they are known for its connection and machine. */
    void hurt(RequestSubjects who, long atNanos, Consumer<Slot> count) {
        book(Grouping.OWNER).hurt(who.owner(), atNanos, count);
        if (!who.connection().address().isEmpty()) {
            book(Grouping.CONNECTION).hurt(who.connection(), atNanos, count);
            book(Grouping.ADDRESS).hurt(who.address(), atNanos, count);
        }
    }

    void calm(RequestSubjects who, long atNanos, Consumer<Slot> count) {
        book(Grouping.OWNER).calm(who.owner(), atNanos, count);
        book(Grouping.CONNECTION).calm(who.connection(), atNanos, count);
        book(Grouping.ADDRESS).calm(who.address(), atNanos, count);
    }

    /** Somebody waits once more. */
    void noteQueued(Subject who, int waiting, long atNanos) {
        book(groupingOf(who)).hurt(who, atNanos, slot -> atLeast(slot, waiting));
    }

    /** Notes how many wait now, so that a trend does not fall to nothing between two events. */
    void noteWaiting(Queues queues, KeyStates keys, long nowNanos) {
        keys.forEachContended(key ->
                book(Grouping.KEY).calm(new Subject.OfKey(key.key()), nowNanos, slot -> atLeast(slot, key.waiters())));
        queues.forEachWho(
                (who, waits) -> book(groupingOf(who)).calm(who, nowNanos, slot -> atLeast(slot, waits.size())));
    }

    static void atLeast(Slot slot, int waiting) {
        slot.mostWaiting = Math.max(slot.mostWaiting, waiting);
    }

    private static Grouping groupingOf(Subject who) {
        return switch (who) {
            case Subject.OfKey _ -> Grouping.KEY;
            case Subject.OfOwner _ -> Grouping.OWNER;
            case Subject.OfConnection _ -> Grouping.CONNECTION;
            case Subject.OfAddress _ -> Grouping.ADDRESS;
        };
    }

    /** Everybody that hurts. */
    List<Figures> figures(InsightQuery look, Queues queues, KeyStates keys, long firstNanos, long nowNanos) {
        SeenPart seen = SeenPart.of(look.window(), firstNanos, nowNanos);
        List<Figures> rows = new ArrayList<>();
        book(look.grouping()).forEach((subject, tally) -> {
            CurrentWaiters standing = CurrentWaiters.of(subject, queues, keys);
            Figures row = summary.of(
                    subject, tally, look.window(), nowNanos, seen, standing.waiting(), standing.longestSinceNanos());
            if (row.hurts()) {
                rows.add(row);
            }
        });
        if (look.grouping() == Grouping.KEY) {
            addKeysOfState(rows, look, queues, keys, seen, nowNanos);
        }
        return List.copyOf(rows);
    }

    /** Keys that are waited for, and of which no event was seen. */
    private void addKeysOfState(
            List<Figures> rows, InsightQuery look, Queues queues, KeyStates keys, SeenPart seen, long nowNanos) {
        keys.forEachContended(key -> {
            Subject subject = new Subject.OfKey(key.key());
            if (rows.size() < 2 * book(Grouping.KEY).limit()
                    && !book(Grouping.KEY).has(subject)) {
                CurrentWaiters standing = CurrentWaiters.of(subject, queues, keys);
                rows.add(summary.of(
                        subject,
                        null,
                        look.window(),
                        nowNanos,
                        seen,
                        standing.waiting(),
                        standing.longestSinceNanos()));
            }
        });
    }

    void clear() {
        books.values().forEach(TallyBook::clear);
    }
}
