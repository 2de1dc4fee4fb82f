package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides whether a hold goes on because its client waits for another key. For a client with one thread, that is
 * certain. For one with several it is a guess: the hold is longer than usual, and the wait began within its usual time.
 * Each such hold then shows by its end whether the guess was right, and wrong guesses about a pair of patterns stop
 * further ones. This class is not thread-safe.
 */
final class Nesting {
    private static final int MAX_HOLDS_OF_A_CLIENT = 32;
    private static final int MAX_CANDIDATES = 8;
    private static final int MAX_PAIRS = 2_000;

    /** Right and wrong guesses add up to at most this number, so that new evidence soon prevails. */
    private static final int MAX_TRUST = 5;

    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PatternAccounts patterns;
    private final Map<Client, Set<ChargedHold>> holdsByClient;
    private final Map<Client, NavigableMap<Start, Wait>> waitsByClient = new HashMap<>();
    private final Map<Client, LockSpan> lastLongWaits;
    private final Map<ChargedHold, Outlasted> outlasted;
    private final Map<Pair, Integer> trust = new BoundedMap<>(MAX_PAIRS, true);

    private record Start(long nanos, long sequence) implements Comparable<Start> {
        @Override
        public int compareTo(Start other) {
            return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(sequence, other.sequence);
        }
    }

    private record Pair(KeyPattern outer, KeyPattern inner) {}

    /** The last wait that may have held up a hold, and that has ended before it. */
    private record Outlasted(Key inner, long endNanos) {}

    Nesting(PatternAccounts patterns, int limit) {
        this.patterns = patterns;
        holdsByClient = new BoundedMap<>(limit, true);
        lastLongWaits = new BoundedMap<>(limit, false);
        outlasted = new BoundedMap<>(limit, false);
    }

    ChargedHold add(ChargedHold hold) {
        holdsByClient
                .computeIfAbsent(hold.client(), _ -> BoundedMap.newSet(MAX_HOLDS_OF_A_CLIENT, false))
                .add(hold);
        return hold;
    }

    void forget(ChargedHold hold) {
        outlasted.remove(hold);
        holdsByClient.computeIfPresent(
                hold.client(), (_, holds) -> holds.remove(hold) && holds.isEmpty() ? null : holds);
    }

    void add(Wait wait) {
        waitsByClient
                .computeIfAbsent(wait.client(), _ -> new TreeMap<>())
                .put(new Start(wait.sinceNanos(), wait.sequence()), wait);
    }

    /** Forgets the waits that ended so long ago that they cannot make up most of a running hold. */
    void forgetOldWaits(long nowNanos) {
        long settledNanos = nowNanos - TimeUnit.MINUTES.toNanos(1);
        lastLongWaits.values().removeIf(wait -> settledNanos - wait.toNanos() > wait.toNanos() - wait.fromNanos());
    }

    /** Starts afresh from the tracker's waits, whose clients and ages may have been corrected since they began. */
    void index(Collection<Wait> waits) {
        waitsByClient.clear();
        waits.forEach(this::add);
    }

    /** Ends a wait, which may have held up these holds of its client. */
    void waitEnded(EndedSpan wait, List<ChargedHold> heldUp) {
        LockSpan span = wait.span();
        waitsByClient.computeIfPresent(wait.client(), (_, waits) -> {
            waits.remove(new Start(span.sinceNanos(), span.sequence()));
            waits.remove(new Start(span.fromNanos(), span.sequence()));
            return waits.isEmpty() ? null : waits;
        });
        heldUp.stream()
                .filter(hold -> !span.keys().contains(hold.key()) && isLong(hold, span.toNanos()))
                .forEach(hold -> outlasted.put(hold, new Outlasted(span.keys().getFirst(), span.toNanos())));
        if (wait.lastedNanos() >= LONG_WAIT_NANOS) {
            lastLongWaits.put(wait.client(), span);
        }
    }

    /** Returns the holds of a client that a wait which counts from this instant may hold up. */
    List<ChargedHold> holdsOf(Client client, long waitSinceNanos) {
        Set<ChargedHold> holds = holdsByClient.get(client);
        return holds == null
                ? List.of()
                : holds.stream()
                        .filter(hold -> !client.isConcurrent()
                                || (waitSinceNanos >= hold.grantedNanos() && waitSinceNanos <= hold.usualEndNanos()))
                        .toList();
    }

    /** Returns the wait because of which a hold goes on at this instant. */
    Optional<Wait> waitThatHoldsUp(ChargedHold hold, long atNanos) {
        if (hold.client().isConcurrent()) {
            return isLong(hold, atNanos)
                    ? likeliestWait(hold).filter(wait -> trustIn(hold, wait) >= 0)
                    : Optional.empty();
        }
        return waitsByClient.containsKey(hold.client()) ? candidates(hold).findFirst() : Optional.empty();
    }

    private Optional<Wait> likeliestWait(ChargedHold hold) {
        return candidates(hold).max(Comparator.comparingInt(wait -> trustIn(hold, wait)));
    }

    private Stream<Wait> candidates(ChargedHold hold) {
        NavigableMap<Start, Wait> waits = waitsByClient.get(hold.client());
        if (waits == null) {
            return Stream.empty();
        }
        Map<Start, Wait> inTime = hold.client().isConcurrent()
                ? waits.subMap(
                        new Start(hold.grantedNanos(), Long.MIN_VALUE), new Start(hold.usualEndNanos(), Long.MAX_VALUE))
                : waits;
        return inTime.values().stream()
                .limit(MAX_CANDIDATES)
                .filter(wait -> !wait.queued().keys().contains(hold.key()));
    }

    private static boolean isLong(ChargedHold hold, long atNanos) {
        return hold.usualEndNanos() != Long.MIN_VALUE && atNanos > hold.usualEndNanos();
    }

    private int trustIn(ChargedHold hold, Wait wait) {
        return trust.getOrDefault(pairOf(hold, wait.queued().keys().getFirst()), 0);
    }

    private Pair pairOf(ChargedHold outer, Key inner) {
        return new Pair(outer.pattern().pattern(), patterns.groupOf(inner));
    }

    /** A long hold confirms the guess if it ends soon after the wait, and refutes it if it ends earlier or much later. */
    void learnFrom(ChargedHold hold, long endNanos) {
        if (!hold.client().isConcurrent() || !isLong(hold, endNanos)) {
            return;
        }
        Outlasted ended = outlasted.get(hold);
        if (ended != null) {
            boolean wasPrompt = endNanos - ended.endNanos() <= hold.usualEndNanos() - hold.grantedNanos();
            weigh(pairOf(hold, ended.inner()), wasPrompt ? 1 : -1);
        } else {
            likeliestWait(hold)
                    .ifPresent(wait -> weigh(pairOf(hold, wait.queued().keys().getFirst()), -1));
        }
    }

    private void weigh(Pair pair, int evidence) {
        trust.put(pair, Math.clamp(trust.getOrDefault(pair, 0) + evidence, -MAX_TRUST, MAX_TRUST));
    }

    /** Returns whether a released hold coincides with its client's wait for another key, and so shows no slow work. */
    boolean wasSpentWaiting(EndedSpan hold) {
        LockSpan wait = lastLongWaits.get(hold.client());
        return wait != null
                && !wait.keys().equals(hold.span().keys())
                && wait.fromNanos() >= hold.span().fromNanos()
                && wait.toNanos() - wait.fromNanos() >= hold.lastedNanos() / 10 * 9;
    }
}
