package io.ticketing.server.journal;

import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * The latest version of each entry. A full {@link Shelf} loses its oldest entries. Readers and the disk remember only the
 * sequence number that they have reached, so one that is slow needs no queue. Times are from the monotonic clock. This class is not thread-safe.
 */
final class JournalStore {
    private static final Comparator<StoredEntry> OLDEST_FIRST =
            Comparator.comparingLong(StoredEntry::sinceMillis).thenComparingLong(StoredEntry::sequence);

    private final long maxBytes;
    private final Map<EntryKey, StoredEntry> byKey = new HashMap<>();
    private final NavigableMap<Long, StoredEntry> bySequence = new TreeMap<>();
    private final Map<Shelf, Contents> shelves = new EnumMap<>(Shelf.class);
    private long lastSequence;
    private long encodedBytes;

    private static final class Contents {
        final NavigableSet<StoredEntry> entries = new TreeSet<>(OLDEST_FIRST);
        long heapBytes;
    }

    /** Creates a store whose shelves shrink alike if {@code maxBytes} is less than {@link Shelf#ALL_BYTES}. */
    JournalStore(long maxBytes) {
        this.maxBytes = Math.min(maxBytes, Shelf.ALL_BYTES);
    }

    JournalStore emptyCopy() {
        return new JournalStore(maxBytes);
    }

    /** Returns the size of a shelf in bytes. Any thread may ask. */
    long roomOf(Shelf shelf) {
        return shelf.bytes() * maxBytes / Shelf.ALL_BYTES;
    }

    Optional<JournalEntry> find(EntryKey key) {
        return Optional.ofNullable(byKey.get(key)).map(StoredEntry::decode);
    }

    boolean lacks(JournalEntry entry) {
        return JournalRules.replaces(entry, find(EntryKey.of(entry)).orElse(null));
    }

    /** Takes the entry, unless its kind is unknown or the store has this version or a later one. */
    void put(JournalEntry entry, long sinceMillis) {
        Shelf.of(entry)
                .filter(_ -> lacks(entry))
                .ifPresent(shelf -> add(StoredEntry.of(++lastSequence, shelf, entry, sinceMillis)));
    }

    private void add(StoredEntry added) {
        StoredEntry replaced = byKey.get(added.key());
        if (replaced != null) {
            remove(replaced);
        }
        Contents shelf = shelves.computeIfAbsent(added.shelf(), _ -> new Contents());
        byKey.put(added.key(), added);
        bySequence.put(added.sequence(), added);
        shelf.entries.add(added);
        shelf.heapBytes += added.heapBytes();
        encodedBytes += added.encoded().size();
        while (shelf.heapBytes > roomOf(added.shelf())) {
            remove(shelf.entries.first());
        }
    }

    private void remove(StoredEntry removed) {
        Contents shelf = Objects.requireNonNull(shelves.get(removed.shelf()));
        byKey.remove(removed.key());
        bySequence.remove(removed.sequence());
        shelf.entries.remove(removed);
        shelf.heapBytes -= removed.heapBytes();
        encodedBytes -= removed.encoded().size();
    }

    /** Takes the entries of another store, and converts their times. */
    void addAll(JournalStore other, LongUnaryOperator toOwnMillis) {
        for (StoredEntry entry : other.after(0)) {
            if (!byKey.containsKey(entry.key()) || lacks(entry.decode())) {
                add(entry.moved(++lastSequence, toOwnMillis.applyAsLong(entry.sinceMillis())));
            }
        }
    }

    /** Removes the entries that are older than their shelf keeps them. */
    void removeOld(long nowMillis) {
        shelves.forEach((shelf, contents) -> {
            long oldestMillis = nowMillis - shelf.age().toMillis();
            while (!contents.entries.isEmpty() && contents.entries.first().sinceMillis() <= oldestMillis) {
                remove(contents.entries.first());
            }
        });
    }

    /** Returns a view of the entries that were taken after this sequence number, in that order. */
    Collection<StoredEntry> after(long sequence) {
        return bySequence.tailMap(sequence, false).values();
    }

    long lastSequence() {
        return lastSequence;
    }

    int size() {
        return byKey.size();
    }

    long encodedBytes() {
        return encodedBytes;
    }
}
