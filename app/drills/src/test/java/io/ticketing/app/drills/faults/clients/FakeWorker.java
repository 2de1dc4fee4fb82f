package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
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
    private String key = "seat:" + IDS.incrementAndGet();
    private Duration rest = RETRY;
    private int leaseSeconds = 2;
    private boolean isStandby;
    private RelayedConnection connection;
    private int rounds;

    /** What a worker does wrong, or does differently. */
    public enum Flaw {
        NONE,
        CRASHES_ON_TIME_OUT,
        HANGS_ON_BUSY,
        HANGS_ON_TIME_OUT,
        HANGS_AFTER_FAILOVER,
        FORGETS_A_RELEASE,
        RUNS_ONCE,
        RUNS_TEN_TIMES,
        BACKS_OFF_FOR_30_SECONDS,
        SETS_A_MARKER_FIRST,
        /** It times out while another process is stalled, and then takes the key "alerts". */
        REPORTS_A_STALLED_RIVAL,
        NESTS,
        NESTS_WITHOUT_FINALLY
    }

    public FakeWorker(FakeTraffic fake, int pid, Flaw flaw, Supplier<OptionalInt> reachableLeader) {
        this.fake = fake;
        this.pid = pid;
        this.flaw = flaw;
        this.reachableLeader = reachableLeader;
        this.connection = fake.connect(pid);
        fake.schedule(RETRY, this::acquire);
    }

    public void useLease(int seconds) {
        leaseSeconds = seconds;
    }

    /** Makes it take these keys, which other workers may take too. The fake server does not let it wait. */
    public FakeWorker useKey(String next) {
        key = next;
        return this;
    }

    /** Makes it rest for this long after each release. */
    public FakeWorker restFor(Duration time) {
        rest = time;
        return this;
    }

    /** Makes it ask for the other worker's key, always in vain. */
    public void standBy(FakeWorker active) {
        key = active.key;
        isStandby = true;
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
        LongConsumer work = token -> fake.schedule(WORK, () -> release(token));
        switch (flaw) {
            case SETS_A_MARKER_FIRST ->
                ask("seen:" + IDS.incrementAndGet(), 60, _ -> ask(key, leaseSeconds, work, () -> {}), () -> {});
            case NESTS, NESTS_WITHOUT_FINALLY -> ask(key, leaseSeconds, token -> nest(token, work), () -> {});
            default -> ask(key, leaseSeconds, work, () -> {});
        }
    }

    private void nest(long outer, LongConsumer work) {
        LongConsumer onGrant = inner -> {
            fake.release(connection, "printer", inner);
            work.accept(outer);
        };
        ask("printer", leaseSeconds, onGrant, () -> {
            if (flaw == Flaw.NESTS) {
                fake.release(connection, key, outer);
            }
            key = "seat:" + IDS.incrementAndGet();
        });
    }

    private void ask(String wanted, int seconds, LongConsumer onGrant, Runnable cleanUp) {
        long token = IDS.incrementAndGet();
        var request = new RelayedRequest.Acquire(token, FakeTraffic.keys(wanted), token, 10, seconds, fake.nanos());
        fake.traffic
                .screen(connection, request)
                .ifPresentOrElse(
                        refusal -> fake.schedule(refusal.delay(), () -> {
                            cleanUp.run();
                            refused(refusal.outcome());
                        }),
                        () -> forwarded(request, token, onGrant));
    }

    private void forwarded(RelayedRequest.Acquire request, long token, LongConsumer onGrant) {
        fake.traffic.requested(connection, request);
        boolean isInVain = isStandby || (hasStalledRival() && request.keys().equals(FakeTraffic.keys(key)));
        Outcome outcome = isInVain ? Outcome.TIMED_OUT : Outcome.GRANTED;
        switch (fake.traffic.decide(connection, new RelayedReply.Answer(request, outcome, token, fake.nanos()))) {
            case ReplyGate.Pass _ when isInVain -> fake.schedule(WORK, () -> refused(outcome));
            case ReplyGate.Pass _ -> onGrant.accept(token);
            case ReplyGate.Delay delay -> fake.schedule(delay.time(), () -> onGrant.accept(token));
            case ReplyGate.Drop _, ReplyGate.Cut _ ->
                fake.schedule(Duration.ofSeconds(15), () -> {
                    reconnect(connection.node());
                    acquire();
                });
        }
    }

    private boolean hasStalledRival() {
        return flaw == Flaw.REPORTS_A_STALLED_RIVAL && fake.paused.stream().anyMatch(other -> other != pid);
    }

    private void refused(Outcome outcome) {
        if (hasStalledRival()) {
            ask("alerts", leaseSeconds, token -> fake.release(connection, "alerts", token), () -> {});
        }
        if (flaw == Flaw.CRASHES_ON_TIME_OUT && outcome == Outcome.TIMED_OUT) {
            fake.ended.add((long) pid);
            fake.close(connection);
        } else if (flaw == Flaw.BACKS_OFF_FOR_30_SECONDS) {
            fake.schedule(Duration.ofSeconds(30), this::acquire);
        } else if (flaw != (outcome == Outcome.BUSY ? Flaw.HANGS_ON_BUSY : Flaw.HANGS_ON_TIME_OUT)) {
            fake.schedule(RETRY, this::acquire);
        }
    }

    private void release(long token) {
        if (fake.paused.contains((long) pid)) {
            fake.schedule(RETRY, () -> release(token));
            return;
        }
        rounds++;
        ReplyGate.Verdict reply =
                flaw == Flaw.FORGETS_A_RELEASE && rounds == 1 ? ReplyGate.PASS : fake.release(connection, key, token);
        if (reply instanceof ReplyGate.Cut) {
            reconnect(connection.node());
        }
        boolean isDone = flaw == Flaw.RUNS_ONCE || (flaw == Flaw.RUNS_TEN_TIMES && rounds == 10);
        if (!isDone && (flaw != Flaw.HANGS_AFTER_FAILOVER || connection.node() == 0)) {
            if (reply instanceof ReplyGate.Delay delay) {
                fake.schedule(Collections.max(List.of(delay.time(), rest)), this::acquireOnceResumed);
            } else {
                fake.schedule(rest, this::acquire);
            }
        }
    }

    private void acquireOnceResumed() {
        if (fake.paused.contains((long) pid)) {
            fake.schedule(RETRY, this::acquireOnceResumed);
        } else {
            acquire();
        }
    }

    private void reconnect(int node) {
        fake.close(connection);
        fake.node = node;
        connection = fake.open(pid);
    }
}
