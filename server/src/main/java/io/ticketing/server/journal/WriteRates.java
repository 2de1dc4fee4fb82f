package io.ticketing.server.journal;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Limits how much each host writes of each kind, counted as the store counts it. This class is not thread-safe. */
final class WriteRates {
    private static final int MAX_ALLOWANCES = 4_096;

    private final SequencedMap<Source, Allowance> allowances = new LinkedHashMap<>(16, 0.75f, true);

    enum Rate {
        /** A monitor refills the largest shelf of an emptied node in a minute. */
        MONITOR(4 << 20, 256 << 10),
        /** A console explains a batch of 1,000 releases at once. */
        OPERATOR(1 << 20, 32 << 10);

        private final int burstBytes;
        private final int bytesPerSecond;

        Rate(int burstBytes, int bytesPerSecond) {
            this.burstBytes = burstBytes;
            this.bytesPerSecond = bytesPerSecond;
        }
    }

    private record Source(String host, JournalEntry.KindCase kind, Rate rate) {}

    private record Allowance(double bytes, long atNanos) {}

    /** Returns whether the host may write this entry now, and counts the entry if so. */
    boolean take(String host, Rate rate, JournalEntry entry, long nowNanos) {
        Source source = new Source(host, entry.getKindCase(), rate);
        Allowance last = allowances.getOrDefault(source, new Allowance(rate.burstBytes, nowNanos));
        double left = Math.min(rate.burstBytes, last.bytes() + (nowNanos - last.atNanos()) / 1e9 * rate.bytesPerSecond)
                - (entry.getSerializedSize() + JournalRules.ENTRY_OVERHEAD_BYTES);
        if (left < 0) {
            return false;
        }
        allowances.put(source, new Allowance(left, nowNanos));
        if (allowances.size() > MAX_ALLOWANCES) {
            allowances.pollFirstEntry();
        }
        return true;
    }
}
