package io.ticketing.app.drills.faults.clients;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A thread of an application in virtual time. It takes a key of its own again and again, and works for 0.4 s. */
public final class FakeWorker {
    private static final Duration WORK = Duration.ofMillis(400);
    private static final Duration RETRY = Duration.ofMillis(10);
    private static final AtomicLong IDS = new AtomicLong(1_000_000);

    private final FakeTraffic fake;
    private final int pid;
    private final Flaw flaw;
    private final Supplier<OptionalInt> reachableLeader;
    private final String key = "seat:" + IDS.incrementAndGet();
    private RelayedConnection connection;
    private int rounds;

    /** What a worker does wrong, or does differently. */
    public enum Flaw {
        NONE,
        CRASHES_ON_TIME_OUT,
        HANGS_ON_BUSY,
        HANGS_AFTER_FAILOVER,
        FORGETS_A_RELEASE,
        RUNS_ONCE
    }

    public FakeWorker(FakeTraffic fake, int pid, Flaw flaw, Supplier<OptionalInt> reachableLeader) {
        this.fake = fake;
        this.pid = pid;
        this.flaw = flaw;
        this.reachableLeader = reachableLeader;
        this.connection = fake.connect(pid);
        fake.schedule(RETRY, this::acquire);
    }

    private void acquire() {
        OptionalInt leader = reachableLeader.get();
        if (leader.isEmpty()) {
            fake.schedule(RETRY, this::acquire);
            return;
        }
        if (leader.getAsInt() != connection.node()) {
            reconnect(leader.getAsInt());
        }
        long token = IDS.incrementAndGet();
        var request = new RelayedRequest.Acquire(token, KeySet.of(Key.of(key)), token, 10, 2, fake.nanos());
        fake.traffic
                .screen(connection, request)
                .ifPresentOrElse(
                        refusal -> fake.schedule(refusal.delay(), () -> refused(refusal.outcome())),
                        () -> granted(request, token));
    }

    private void granted(RelayedRequest request, long token) {
        fake.traffic.requested(connection, request);
        switch (fake.traffic.decide(
                connection, new RelayedReply.Answer(request, Outcome.GRANTED, token, fake.nanos()))) {
            case ReplyGate.Pass _ -> fake.schedule(WORK, () -> release(token));
            case ReplyGate.Delay delay -> fake.schedule(delay.time().plus(WORK), () -> release(token));
            case ReplyGate.Drop _, ReplyGate.Cut _ ->
                fake.schedule(Duration.ofSeconds(15), () -> {
                    reconnect(connection.node());
                    acquire();
                });
        }
    }

    private void refused(Outcome outcome) {
        if (flaw == Flaw.CRASHES_ON_TIME_OUT && outcome == Outcome.TIMED_OUT) {
            fake.ended.add((long) pid);
            fake.close(connection);
        } else if (flaw != Flaw.HANGS_ON_BUSY || outcome != Outcome.BUSY) {
            fake.schedule(RETRY, this::acquire);
        }
    }

    private void release(long token) {
        if (fake.paused.contains((long) pid)) {
            fake.schedule(RETRY, () -> release(token));
            return;
        }
        rounds++;
        if ((flaw != Flaw.FORGETS_A_RELEASE || rounds > 1)
                && fake.release(connection, key, token) instanceof ReplyGate.Cut) {
            reconnect(connection.node());
        }
        if (flaw != Flaw.RUNS_ONCE && (flaw != Flaw.HANGS_AFTER_FAILOVER || connection.node() == 0)) {
            fake.schedule(RETRY, this::acquire);
        }
    }

    private void reconnect(int node) {
        fake.close(connection);
        fake.node = node;
        connection = fake.open(pid);
    }
}
