package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientExperience.Occurrences;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.app.drills.faults.clients.TypicalWork;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Compares how long a client rests after a refused acquire with how long it rests after a release. */
record Rests(Client client) {
    /** Shorter work cannot be told from the time that a client needs to ask again. */
    private static final long MIN_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Fewer rests do not show what is usual. */
    private static final int MIN_RESTS = 3;

    /**
     * Returns whether most rests after this refusal are longer than a long usual one, by about the time of the work.
     * A much longer rest is a back-off.
     */
    boolean suggestWorkAfter(Hardship refusal) {
        long workNanos = TypicalWork.of(client.holds().reversed().stream())
                .orElse(Duration.ZERO)
                .toNanos();
        long[] usual = restsAfter(client.holds().stream()
                .filter(hold -> !hold.outlastedLease())
                .flatMapToLong(hold -> hold.releasedNanos().stream()));
        if (usual.length < MIN_RESTS || workNanos < MIN_WORK_NANOS) {
            return false;
        }

        long spreadNanos = usual[usual.length * 3 / 4] - usual[usual.length / 4];
        long longRestNanos = usual[usual.length / 2] + spreadNanos;
        long[] rests = restsAfter(endsOf(refusal));
        // A usual rest includes the wait for the release's reply, so the difference can be less than the work.
        long likeWork = Arrays.stream(rests)
                .map(rest -> rest - longRestNanos)
                .filter(extra -> extra >= workNanos * 2 / 3 && extra <= workNanos * 2)
                .count();
        return 2 * likeWork > rests.length;
    }

    private LongStream endsOf(Hardship refusal) {
        Occurrences times = client.experience().hardships().get(refusal);
        WaitOutcome outcome = refusal == Hardship.BUSY ? WaitOutcome.REFUSED : WaitOutcome.TIMED_OUT;
        return times == null
                ? LongStream.empty()
                : client.waits().stream()
                        .filter(wait -> wait.outcome() == outcome)
                        .flatMapToLong(wait -> wait.endNanos().stream())
                        .filter(end -> end >= times.firstNanos() && end <= times.lastNanos());
    }

    /** Returns the time from each instant to the client's next acquire, in rising order. */
    private long[] restsAfter(LongStream instants) {
        return instants.flatMap(from -> client.waitsBetween(from, Long.MAX_VALUE).stream()
                        .limit(1)
                        .mapToLong(next -> next.startNanos() - from))
                .sorted()
                .toArray();
    }
}
