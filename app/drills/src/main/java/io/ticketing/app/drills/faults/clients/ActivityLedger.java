package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Records the waits and holds of all connections in bounded memory. The lock of {@link ClientTraffic} guards it. */
final class ActivityLedger {
    /** Bounds the memory for a fast application. A grant takes two entries, its wait and its hold. */
    static final int MAX_RECENT = 100_000;

    private static final int MAX_NOTABLE = 10_000;
    private static final int MAX_RELEASED = 10_000;

    final Markers markers = new Markers();

    private final int maxRecent;
    private final Deque<Span> recent = new ArrayDeque<>();
    /** The spans that are too old to be recent, but matter for a verdict. */
    private final Deque<Span> notable = new ArrayDeque<>();

    private final Map<Long, Span.Holding> unreleasedByToken = new HashMap<>();
    private final Map<Key, Span.Holding> unreleasedByKey = new HashMap<>();
    /** The newest released holds by their tokens, because a client may send a release again. */
    private final SequencedMap<Long, Span.Holding> released = new LinkedHashMap<>();

    private long acquires;
    private long grants;
    private long omitted;
    private long completeNanos = Long.MIN_VALUE;

    ActivityLedger(int maxRecent) {
        this.maxRecent = maxRecent;
    }

    Span.Waiting acquired(TrackedConnection connection, List<Key> keys, long atNanos) {
        acquires++;
        Span.Waiting wait = new Span.Waiting(connection, keys, atNanos);
        add(wait, atNanos);
        return wait;
    }

    Span.Holding granted(Span.Waiting acquire, long token, long atNanos, long leaseEndNanos) {
        grants++;
        Span.Holding hold = new Span.Holding(acquire, token, atNanos, leaseEndNanos);
        for (Key key : hold.keys) {
            Span.Holding previous = unreleasedByKey.put(key, hold);
            if (previous != null) {
                previous.takenOverBy(hold, key);
            }
        }
        markers.granted(hold);
        unreleasedByToken.put(token, hold);
        hold.connection.holds.add(hold);
        add(hold, atNanos);
        return hold;
    }

    /** Ends the hold with this token and these keys, and returns it. */
    Optional<Span.Holding> released(long token, List<Key> keys, long atNanos) {
        Span.Holding hold = unreleasedByToken.get(token);
        if (hold == null || !hold.keys.equals(keys)) {
            return Optional.empty();
        }
        hold.releasedNanos = OptionalLong.of(atNanos);
        // A script may acquire with one process and release with another, and works until then.
        hold.goneNanos = OptionalLong.empty();
        forget(hold, atNanos);
        markers.released(hold, atNanos);
        released.put(token, hold);
        if (released.size() > MAX_RELEASED) {
            released.pollFirstEntry();
        }
        return Optional.of(hold);
    }

    Optional<Span.Holding> releasedBefore(long token, List<Key> keys) {
        return Optional.ofNullable(released.get(token)).filter(hold -> hold.keys.equals(keys));
    }

    /** Returns the median of the latest times from a grant of these keys to a release within the lease. */
    Optional<Duration> typicalWork(KeyPattern keys) {
        return TypicalWork.of(released.reversed().values().stream()
                .filter(hold -> hold.keys.stream().anyMatch(keys::matches))
                .map(Span.Holding::asHold));
    }

    void lost(Span.Holding hold, long atNanos) {
        hold.lost = true;
        hold.acquire.end(WaitOutcome.UNANSWERED, atNanos);
        forget(hold, atNanos);
    }

    Stream<Span.Holding> unreleased() {
        return unreleasedByToken.values().stream();
    }

    private void forget(Span.Holding hold, long atNanos) {
        if (hold.connection.holds.remove(hold)) {
            hold.addHardshipsTo(hold.connection.tally(), atNanos);
        }
        unreleasedByToken.remove(hold.token, hold);
        hold.keys.forEach(key -> unreleasedByKey.remove(key, hold));
    }

    private void add(Span span, long atNanos) {
        recent.addLast(span);
        if (recent.size() > maxRecent) {
            Span oldest = recent.removeFirst();
            if (oldest.isNotable()) {
                notable.addLast(oldest);
            } else {
                omit(oldest);
            }
        }
        if (notable.size() > MAX_NOTABLE) {
            Span oldest = notable.removeFirst();
            omit(oldest);
            if (oldest instanceof Span.Holding hold) {
                forget(hold, atNanos);
            }
        }
    }

    private void omit(Span span) {
        omitted++;
        completeNanos = Math.max(completeNanos, span.startNanos());
    }

    ClientActivity snapshot(ClientDirectory directory, List<InjectedFault> faults, long nowNanos) {
        List<Lane> lanes = directory.clients().stream().map(Lane::new).toList();
        Stream.concat(notable.stream(), recent.stream())
                .forEach(span -> span.connection.client.ifPresent(
                        client -> lanes.get(client.id() - 1).add(span, markers, nowNanos)));
        unreleased()
                .filter(hold -> !markers.includes(hold))
                .forEach(hold -> hold.connection.client.ifPresent(
                        client -> lanes.get(client.id() - 1).addUnreleased(hold, nowNanos)));
        List<Client> clients =
                lanes.stream().map(lane -> lane.toClient(directory)).toList();
        return new ClientActivity(clients, faults, acquires, grants, omitted, completeNanos);
    }

    private record Lane(
            TrackedClient client,
            List<Wait> waits,
            List<Hold> holds,
            List<LostGrant> lostGrants,
            ExperienceTally tally) {
        Lane(TrackedClient client) {
            this(client, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ExperienceTally());
            tally.add(client.tally);
        }

        void add(Span span, Markers markers, long nowNanos) {
            switch (span) {
                case Span.Waiting wait -> waits.add(wait.asWait());
                case Span.Holding hold when hold.lost -> lostGrants.add(hold.asLostGrant());
                case Span.Holding hold -> {
                    if (nowNanos - hold.receivedNanos >= 0) {
                        holds.add(markers.includes(hold) ? hold.asMarker() : hold.asHold());
                    }
                }
            }
        }

        void addUnreleased(Span.Holding hold, long nowNanos) {
            hold.addHardshipsTo(tally, nowNanos);
            if (hold.connection.process.map(holder -> holder.description).equals(client.process())) {
                tally.unreleased(hold.leaseEndNanos);
            }
        }

        Client toClient(ClientDirectory directory) {
            return new Client(
                    client.id(),
                    client.process().map(ClientProcess::program).orElse(""),
                    client.process().stream().mapToLong(ClientProcess::pid).findFirst(),
                    !directory.connectionsOf(client.id()).isEmpty(),
                    waits,
                    holds,
                    lostGrants,
                    tally.toExperience(
                            client.processes(),
                            directory.conditionOf(client),
                            client.endedProcess()
                                    .map(TrackedProcess::endedNanos)
                                    .orElse(OptionalLong.empty())));
        }
    }
}
