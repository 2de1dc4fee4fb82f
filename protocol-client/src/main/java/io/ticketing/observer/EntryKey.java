package io.ticketing.observer;

import io.ticketing.observer.proto.JournalEntry;

/** Identifies an entry of a journal on all nodes. This class is internal. */
public record EntryKey(JournalEntry.KindCase kind, String id) {
    public static EntryKey of(JournalEntry entry) {
        return new EntryKey(entry.getKindCase(), entry.getId());
    }
}
