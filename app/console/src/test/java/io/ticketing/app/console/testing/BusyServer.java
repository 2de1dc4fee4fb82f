package io.ticketing.app.console.testing;

import static io.ticketing.app.operations.testing.Observed.SECOND;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Random;

/**
 * Scripts a server's recent activity: keys that are handed over for four minutes, some missed events, an overtaken
 * waiter, and two clients that wait for each other.
 */
public final class BusyServer {
    public static final String UUID_KEY = "3f2b8c1e-7a4d-4e9b-b6c5-0d1f2a3b4c5d";

    private static final String LONG_KEY = "tenant:9c7d2e10-55ab-4f3c-8e21-6b0a9d8c7e6f:payment:settle:2026-12";
    private static final long TOKENS = 17_982_345_600_000L;
    private static final long MILLI = 1_000_000L;
    private static final long HISTORY_SECONDS = 240;

    private final FakeNetwork network;
    private final long endNanos;
    private final EventScript script;
    private final Random random = new Random(7);
    private long token = TOKENS + 5_000;
    private long who = 10;

    public BusyServer(FakeNetwork network, long endNanos) {
        this.network = network;
        this.endNanos = endNanos;
        this.script = new EventScript(endNanos - HISTORY_SECONDS * SECOND);
        script.addresses = connection -> connection % 2 == 0
                ? "10.200.113." + connection + ":54000"
                : "[2001:db8:85a3:8d3:1319:8a2e:370:" + connection + "]:54000";
    }

    public void play() {
        queueOn("stock:A", 400, 3);
        queueOn(UUID_KEY, 1_500, 2);
        queueOn(LONG_KEY, 90, 1);
        refused();
        sendEvents(0);
        lastMinute();
        sendEvents(17);
        network.snapshot(
                held("stock:A", TOKENS + 8_001, 41, 57, 3),
                held(UUID_KEY, TOKENS + 8_002, 51, 39, 1),
                held("job:nightly", TOKENS + 8_003, 61, 68, 1),
                held(LONG_KEY, TOKENS + 8_004, 71, 62, 0));
    }

    private void sendEvents(long missed) {
        network.send(new Signal.Events(script.take(), missed));
    }

    /** Hands a key from holder to holder until the last minute, with the given number of waiters in its queue. */
    private void queueOn(String key, int meanHoldMillis, int depth) {
        script.now = endNanos - HISTORY_SECONDS * SECOND;
        long holder = next();
        long held = ++token;
        script.granted(holder, held, key);
        while (endNanos - script.now > 62 * SECOND) {
            long[] waiting = new long[depth];
            long since = script.now;
            for (int i = 0; i < depth; i++) {
                waiting[i] = next();
                script.queued(waiting[i], key);
            }
            for (long waiter : waiting) {
                long hold = meanHoldMillis / 2L + random.nextInt(meanHoldMillis);
                script.after(hold * MILLI).released(MatrixRow.R1, holder, held, hold, key);
                script.handed(MatrixRow.R1, waiter, ++token, held, (script.now - since) / MILLI, key);
                holder = waiter;
                held = token;
            }
        }
        script.after(MILLI).released(MatrixRow.R2, holder, held, 1, key);
    }

    private long next() {
        who = who >= 79 ? 41 : who < 41 ? 41 : who + 1;
        return who;
    }

    private void refused() {
        script.now = endNanos - 100 * SECOND;
        script.granted(45, ++token, "job:nightly");
        for (int i = 0; i < 30; i++) {
            script.after(300 * MILLI).timedOut(next(), 0, "job:nightly");
        }
        script.busy(46, "job:nightly").after(10 * SECOND).expired(45, token, 19_000, "job:nightly");
    }

    /** Scripts the current state: a queue, an overtaken waiter, and two clients that wait for each other. */
    private void lastMinute() {
        script.now = endNanos - 20 * SECOND;
        script.granted(41, TOKENS + 8_001, "stock:A").after(300 * MILLI).granted(51, TOKENS + 8_002, UUID_KEY);
        script.after(400 * MILLI)
                .granted(62, TOKENS + 8_000, "job:nightly")
                .queued(63, "job:nightly")
                .queued(61, "job:nightly");
        script.after(2 * SECOND).released(MatrixRow.R1, 62, TOKENS + 8_000, 2_000, "job:nightly");
        script.handed(MatrixRow.R1, 61, TOKENS + 8_003, TOKENS + 8_000, 2_000, "job:nightly");
        script.after(SECOND).granted(71, TOKENS + 8_004, LONG_KEY);
        script.queued(51, "stock:A").after(900 * MILLI).queued(41, UUID_KEY);
        script.after(2 * SECOND).queued(72, "stock:A").after(SECOND).queued(73, "stock:A");
    }

    private ReportedKey held(String key, long fencingToken, long owner, long leaseSeconds, int waiters) {
        long connection = EventScript.connectionOf(owner);
        ObservedHolder holder = new ObservedHolder(
                fencingToken,
                owner,
                connection,
                script.addresses.apply(connection),
                80_000,
                endNanos + leaseSeconds * SECOND,
                endNanos - 20 * SECOND,
                WireVersion.V0_3);
        return new ReportedKey(
                Key.of(key),
                ObservedKey.Holding.HELD,
                holder,
                waiters,
                endNanos - 16 * SECOND,
                endNanos - 16 * SECOND,
                MatrixRow.A4,
                List.of(),
                List.of());
    }
}
