package io.ticketing.server.cluster.sim;

import io.ticketing.history.HistoryRecorder;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.ClientHistoryBuilder;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.NotServed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client with one request at a time. It acquires, holds and releases keys, follows redirects and retries.
 * Sometimes it gives up early, forgets to release, or releases something that it does not hold.
 */
final class SimClient {
    private static final List<Key> KEYS = List.of(Key.of("a"), Key.of("b"), Key.of("c"), Key.of("d"), Key.of("e"));

    private final String name;
    private final int number;
    private final Retries retries;
    private final SimCluster cluster;
    private final SimScheduler scheduler;
    private final HistoryRecorder recorder;
    private @Nullable SimConnection connection;
    private @Nullable Open open;
    private int target;
    private int roundsLeft;
    /** Whether an earlier attempt of the current acquire may still be in transit to a node. */
    private boolean hasAbandonedAttempt;

    /** The request that is awaiting its reply. */
    private record Open(SimConnection by, long number, Request request, HistoryRecorder.Call call, int triesLeft) {}

    SimClient(
            int number,
            int rounds,
            Retries retries,
            SimCluster cluster,
            SimScheduler scheduler,
            HistoryRecorder recorder) {
        this.name = "c" + number;
        this.number = number;
        this.retries = retries;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.recorder = recorder;
        this.roundsLeft = rounds;
        this.target = scheduler.pick(cluster.size());
        scheduler.in(scheduler.between(0, 200 * SimScheduler.MILLI), this::begin);
    }

    /** Asserts that every request was answered or its connection was closed. */
    void isAnswered() {
        CommittedLogModel.require(open == null, "Every request is answered in the end: " + open);
    }

    private void begin() {
        if (roundsLeft-- > 0) {
            hasAbandonedAttempt = false;
            ask(new Request.Acquire(someKeys(), owner(), someWait(), someLease()), retries == Retries.NONE ? 1 : 8);
        }
    }

    private long owner() {
        return switch (retries) {
            case NONE -> number;
            case RECLAIMING -> 1_000L * number + roundsLeft;
            case RECLAIMING_WITH_SHARED_OWNERS -> roundsLeft;
        };
    }

    private KeySet someKeys() {
        List<Key> some = new ArrayList<>();
        some.add(KEYS.get(scheduler.pick(KEYS.size())));
        while (scheduler.chance(0.2)) {
            Key more = KEYS.get(scheduler.pick(KEYS.size()));
            if (!some.contains(more)) {
                some.add(more);
            }
        }
        return KeySet.sorted(some);
    }

    private long someWait() {
        return scheduler.chance(0.3) ? 0 : scheduler.between(50 * SimScheduler.MILLI, 3 * SimScheduler.SECOND);
    }

    private long someLease() {
        return scheduler.between(100 * SimScheduler.MILLI, SimCluster.MAX_LEASE);
    }

    // ---- requests

    private void ask(Request request, int triesLeft) {
        SimConnection by = connected();
        if (by == null) {
            target = scheduler.pick(cluster.size());
            scheduler.in(
                    scheduler.between(10 * SimScheduler.MILLI, 100 * SimScheduler.MILLI),
                    () -> ask(request, triesLeft));
            return;
        }
        HistoryRecorder.Call call = recorder.called(name, request);
        long sent = by.send(requester -> switch (request) {
            case Request.Acquire it ->
                new Command.Acquire(
                        requester, it.keys(), it.owner(), it.waitNanos(), it.leaseNanos(), retries != Retries.NONE);
            case Request.Release it -> new Command.Release(requester, it.keys(), it.fencingToken());
        });
        Open asked = new Open(by, sent, request, call, triesLeft);
        open = asked;
        if (scheduler.chance(0.06)) {
            scheduler.in(scheduler.between(0, 2 * SimScheduler.SECOND), () -> losePatience(asked));
        }
    }

    private @Nullable SimConnection connected() {
        SimConnection now = connection;
        if (now == null || !now.isOpen() || now.node.slot != target) {
            if (now != null && now.isOpen()) {
                now.close();
            }
            connection = cluster.connect(target, this);
        }
        return connection;
    }

    @SuppressWarnings("ReferenceEquality") // Compares by identity, because a later request may be equal to this one.
    private void losePatience(Open asked) {
        if (open == asked) {
            asked.by().close();
            unknown(asked);
        }
    }

    void lost(SimConnection by) {
        Open asked = open;
        if (asked != null && asked.by() == by) {
            target = scheduler.pick(cluster.size());
            unknown(asked);
        }
    }

    private void unknown(Open asked) {
        open = null;
        hasAbandonedAttempt |= retries != Retries.NONE && asked.request() instanceof Request.Acquire;
        tryAgain(asked);
    }

    // ---- replies

    void received(Message message, SimConnection by) {
        switch (message) {
            case Message.Leader leader -> target = leader.slot();
            case Message.Answered answered -> answered(mine(by, answered.request()), answered.reply());
            case Message.Refused refused -> refused(mine(by, refused.request()), refused.why());
        }
    }

    private Open mine(SimConnection by, long number) {
        Open asked = open;
        if (asked == null || asked.by() != by || asked.number() != number) {
            throw new AssertionError("An answer belongs to a request: " + number + " is not " + asked);
        }
        open = null;
        return asked;
    }

    private void answered(Open asked, Effect.Reply reply) {
        // An abandoned attempt that arrives late may replace the client's grant. The release then gets "not current"
        // during the lease, as the manual documents, so record its outcome as unknown. The checker still verifies that
        // no other client got the key.
        boolean mayBeReplaced = hasAbandonedAttempt && reply instanceof Effect.NotCurrent;
        asked.call().returned(mayBeReplaced ? new Outcome.Unknown() : ClientHistoryBuilder.outcomeOf(reply));
        if (reply instanceof Effect.Granted granted) {
            hold((Request.Acquire) asked.request(), granted.fencingToken());
        } else {
            goOn();
        }
    }

    private void refused(Open asked, NotServed why) {
        switch (why) {
            case NotServed.Moved moved -> {
                asked.call().returned(new Outcome.NothingDone());
                target = moved.leaderSlot();
            }
            case NotServed.NoLeader _, NotServed.Stopping _ -> {
                asked.call().returned(new Outcome.NothingDone());
                target = scheduler.pick(cluster.size());
            }
            case NotServed.Indeterminate _ -> target = scheduler.pick(cluster.size());
        }
        tryAgain(asked);
    }

    private void hold(Request.Acquire held, long token) {
        int habit = scheduler.pick(20);
        if (habit == 0) {
            goOn();
        } else if (habit == 1) {
            releaseAfter(0, new Request.Release(someKeys(), token), 1);
        } else {
            releaseAfter(scheduler.between(0, held.leaseNanos() * 6 / 5), new Request.Release(held.keys(), token), 6);
        }
    }

    private void releaseAfter(long nanos, Request.Release release, int tries) {
        scheduler.in(nanos, () -> ask(release, tries));
    }

    private void tryAgain(Open asked) {
        if (asked.triesLeft() > 1) {
            long pause = scheduler.between(10 * SimScheduler.MILLI, 200 * SimScheduler.MILLI);
            scheduler.in(pause, () -> ask(asked.request(), asked.triesLeft() - 1));
        } else {
            goOn();
        }
    }

    private void goOn() {
        scheduler.in(scheduler.between(SimScheduler.MILLI, 150 * SimScheduler.MILLI), this::begin);
    }
}
