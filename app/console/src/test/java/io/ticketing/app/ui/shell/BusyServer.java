package io.ticketing.app.ui.shell;

import static io.ticketing.app.Observed.SECOND;

import io.ticketing.app.EventScript;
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
final class BusyServer {
    private static final long MILLI = 1_000_000L;
    private static final long HISTORY_SECONDS = 240;

    private final FakeNetwork network;
    private final long endNanos;
    private final EventScript script;
    private final Random random = new Random(7);
    private long token = 5_000;
    private long who = 10;

    BusyServer(FakeNetwork network, long endNanos) {
        this.network = network;
        this.endNanos = endNanos;
        this.script = new EventScript(endNanos - HISTORY_SECONDS * SECOND);
    }

    void play() {
        queueOn("stock:A", 400, 3);
        queueOn("order:2026-1042", 1_500, 2);
        queueOn("payment:77", 90, 1);
        refused();
        sendEvents(0);
        lastMinute();
        sendEvents(17);
        network.snapshot(
                held("stock:A", 8_001, 41, 57, 3),
                held("order:2026-1042", 8_002, 51, 39, 1),
                held("job:nightly", 8_003, 61, 68, 1),
                held("payment:77", 8_004, 71, 62, 0));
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
        script.granted(41, 8_001, "stock:A").after(300 * MILLI).granted(51, 8_002, "order:2026-1042");
        script.after(400 * MILLI)
                .granted(62, 8_000, "job:nightly")
                .queued(63, "job:nightly")
                .queued(61, "job:nightly");
        script.after(2 * SECOND).released(MatrixRow.R1, 62, 8_000, 2_000, "job:nightly");
        script.handed(MatrixRow.R1, 61, 8_003, 8_000, 2_000, "job:nightly");
        script.after(SECOND).granted(71, 8_004, "payment:77");
        script.queued(51, "stock:A").after(900 * MILLI).queued(41, "order:2026-1042");
        script.after(2 * SECOND).queued(72, "stock:A").after(SECOND).queued(73, "stock:A");
    }

    private ReportedKey held(String key, long fencingToken, long owner, long leaseSeconds, int waiters) {
        long connection = EventScript.connectionOf(owner);
        ObservedHolder holder = new ObservedHolder(
                fencingToken,
                owner,
                connection,
                "10.0.3." + connection + ":4000",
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
