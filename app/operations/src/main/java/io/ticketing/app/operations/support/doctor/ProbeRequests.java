package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Duration;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends test requests that change nothing. Each is a release of a key that no client holds, to which a server replies
 * that the fencing token is not the current one.
 */
final class ProbeRequests {
    private static final int TRIES = 5;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final Problem NO_REPLY = AppProblem.of("doctor.requests.silent");

    private final TicketingClient client;
    private final Duration timeout;

    ProbeRequests(TicketingClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    /**
     * Returns the client options with the tokens, TLS settings and timeout that the user gave to {@code ticketing
     * doctor}.
     */
    static ClientOptions options(DoctorRequest request, ClientOptions base) {
        return new ClientOptions(
                base.addresses(),
                request.clientToken(),
                request.identity(),
                request.tls(),
                request.wire(),
                base.retry(),
                request.timeout(),
                request.timeout(),
                request.timeout(),
                request.timeout(),
                base.maxInFlight(),
                base.onConnection());
    }

    /**
     * The outcome of the last test request, and the latency of those that were answered.
     *
     * @param nanos the round-trip times of the answered requests
     */
    record Answer(ReleaseOutcome outcome, LongSummaryStatistics nanos) {
        Optional<Refusal> refusal() {
            return outcome instanceof ReleaseOutcome.Refused(Refusal refusal) ? Optional.of(refusal) : Optional.empty();
        }

        void note(String step, DoctorResultBuilder diagnosis) {
            switch (outcome) {
                case ReleaseOutcome.NotCurrent _, ReleaseOutcome.Released _, ReleaseOutcome.OtherKeySet _ ->
                    diagnosis.passed(step, latency());
                case ReleaseOutcome.Moved moved ->
                    diagnosis.passed(step, AppProblem.of("doctor.requests.moved", moved.leader()));
                case ReleaseOutcome.Refused(Refusal refusal) ->
                    diagnosis.failed(step, refusal.problem(), Optional.empty());
                case ReleaseOutcome.Unknown unknown ->
                    diagnosis.failed(step, finding(unknown), AppProblem.of("doctor.requests.check"));
            }
        }

        private static Problem finding(ReleaseOutcome.Unknown unknown) {
            return unknown.what().equals(NO_REPLY.toString()) ? NO_REPLY : ProblemSentences.problemOf(unknown.what());
        }

        private Problem latency() {
            return AppProblem.of("doctor.requests", millis(nanos.getMin()), millis(nanos.getMax()), nanos.getCount());
        }

        private static String millis(long nanos) {
            return String.format(Locale.ROOT, "%.1f", nanos / NANOS_PER_MILLI);
        }
    }

    /** Sends several requests one after another, and stops at the first unexpected outcome. */
    Answer send() throws InterruptedException {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        ReleaseOutcome outcome = new ReleaseOutcome.Unknown("No request was sent.");
        for (int i = 0; i < TRIES; i++) {
            long start = System.nanoTime();
            outcome = sendOnce();
            if (!(outcome instanceof ReleaseOutcome.NotCurrent)) {
                break;
            }
            nanos.accept(System.nanoTime() - start);
        }
        return new Answer(outcome, nanos);
    }

    private ReleaseOutcome sendOnce() throws InterruptedException {
        return release(client, newKey(), timeout);
    }

    /** Returns a random key that no client holds. */
    static Key newKey() {
        return Key.of("ticketing-doctor:" + UUID.randomUUID());
    }

    static ReleaseOutcome release(TicketingClient client, Key key, Duration timeout) throws InterruptedException {
        try {
            return client.release(new ReleaseRequest(KeySet.of(key), 1))
                    .get(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException silent) {
            return new ReleaseOutcome.Unknown(NO_REPLY.toString());
        }
    }
}
