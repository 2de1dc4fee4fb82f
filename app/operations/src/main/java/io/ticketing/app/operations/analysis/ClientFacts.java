package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a client holds and waits for, what it usually holds, and what its death would cost. Times are from the local
 * monotonic clock. Instances are immutable.
 *
 * @param rows a row for each pattern in the order of their names, followed by the long holds and waits
 * @param hosts the client's hosts that have held or awaited a key, in order
 * @param others the names of the other clients that it could block, in order
 */
public record ClientFacts(List<Row> rows, Now now, Usual usual, List<String> hosts, List<String> others) {
    public static final ClientFacts NONE = new ClientFacts(
            List.of(),
            new Now(0, 0, 0, 0, 0, 0, false, Set.of()),
            new Usual(OptionalDouble.empty(), 0, OptionalLong.empty()),
            List.of(),
            List.of());

    /** A hold or a wait has a row of its own from this age on. A shorter pause between holds is chance. */
    static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** What a restart would risk. No value says that it is safe, because a client can take a key at any time. */
    public enum Risk {
        /** It holds a key, waits for one, or has just held one. */
        ACTIVE,
        /** It may hold keys that are not known to be its own. */
        UNKNOWN,
        /** It has held keys, but not lately. */
        PAUSED,
        /** It has only set markers, or waited in vain. */
        HARMLESS,
        UNSEEN
    }

    /**
     * The client's keys at this moment.
     *
     * @param held the keys that it holds, without its markers
     * @param guessedMarkers those of its markers that the table of names does not declare
     * @param unlisted the long holds and waits that are only in their pattern's row
     * @param unattributed the keys of the server whose holder has no known address
     * @param isComplete whether all keys and events are known
     * @param fencingTokens the tokens of some of its locks
     */
    public record Now(
            int held,
            int awaited,
            int markers,
            int guessedMarkers,
            int unlisted,
            int unattributed,
            boolean isComplete,
            Set<Long> fencingTokens) {}

    /**
     * The client's holds over time, without its markers.
     *
     * @param share the part of the observed time in which it held any key, once that time is long enough
     * @param heldNanos when it last held one
     */
    public record Usual(OptionalDouble share, long observedNanos, OptionalLong heldNanos) {}

    /** A key that the client has long held, or else long waited for. */
    public record Single(ReportedKey state, long sinceNanos) {}

    /** How many keys the client holds, how many of its requests wait, and how many wait for those keys in all. */
    public record Counts(int held, int waits, int waiters) {
        static final Counts NONE = new Counts(0, 0, 0);

        Counts plus(Counts other) {
            return new Counts(held + other.held, waits + other.waits, waiters + other.waiters);
        }
    }

    /**
     * The short holds and waits of one pattern, or a single key.
     *
     * @param share see {@link Usual#share}; it is about all keys of the pattern
     * @param leaseNanos the longest lease of the pattern's holds, or 0
     * @param others the names of the other clients that it could block here, in order
     */
    public record Row(
            KeyPattern pattern,
            Optional<Single> single,
            Counts counts,
            Optional<KeyUse> use,
            OptionalDouble share,
            long leaseNanos,
            List<String> others) {
        /** Returns what the row stands for. A key without an id keeps its row, however long it is held. */
        public Subject subject() {
            return single.map(one -> one.state().key())
                    .or(() -> Optional.of(pattern)
                            .filter(all ->
                                    !all.hasId() && Key.problemOf(all.text()).isEmpty())
                            .map(all -> Key.of(all.text())))
                    .<Subject>map(Subject.OfKey::new)
                    .orElseGet(() -> new Subject.OfPattern(pattern));
        }

        public boolean is(KeyUse other) {
            return use.equals(Optional.of(other));
        }

        public Optional<ObservedHolder> holder() {
            return single.flatMap(one -> Optional.ofNullable(one.state().holder()));
        }

        /** Returns whether the row is one lock of the client, whose lease counts down. */
        public boolean isOneLock() {
            return single.isPresent() && counts.held() > 0;
        }

        /** Returns for how long the client's death could keep these keys locked. A marker stays in any case. */
        public long lockedNanosAt(long nowNanos) {
            if (is(KeyUse.MARKER)) {
                return 0;
            }
            return holder().filter(_ -> isOneLock())
                    .map(holder -> Math.max(0, holder.leaseEndsNanos() - nowNanos))
                    .orElse(leaseNanos);
        }

        /** Is like {@link #lockedNanosAt}, but allows for the next grant, as when a leader renews its key. */
        public long longestNanosAt(long nowNanos) {
            return is(KeyUse.MARKER) ? 0 : Math.max(leaseNanos, lockedNanosAt(nowNanos));
        }
    }

    /** Returns the row whose keys would stay locked longest, if any would. */
    public Optional<Row> worstAt(long nowNanos) {
        return rows.stream()
                .filter(row -> row.longestNanosAt(nowNanos) > 0)
                .max(Comparator.comparingLong(row -> row.longestNanosAt(nowNanos)));
    }

    /** Judges a restart. {@code isLive} is whether the server's keys arrive at this moment. */
    public Risk riskAt(long nowNanos, boolean isLive) {
        if (now.held() + now.awaited() > 0
                || usual.heldNanos().stream().anyMatch(nanos -> nowNanos - nanos < LONG_NANOS)) {
            return Risk.ACTIVE;
        }
        if (!isLive || !now.isComplete() || now.unattributed() > 0) {
            return Risk.UNKNOWN;
        }
        if (usual.heldNanos().isPresent()) {
            return Risk.PAUSED;
        }
        return hosts.isEmpty() ? Risk.UNSEEN : Risk.HARMLESS;
    }
}
