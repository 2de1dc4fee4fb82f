package io.ticketing.app.drills.run;

import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.history.BoundedHistory;
import io.ticketing.history.History;
import io.ticketing.history.HistoryRecorder;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Generates the lock traffic of a drill. Worker threads acquire and release keys and record every attempt. The client
 * never retries on its own, so the record contains exactly the requests that were sent.
 */
public final class Load implements AutoCloseable {
    private static final int KEPT_OPERATIONS = 2_000_000;
    /** The pause before a retry while the cluster has no leader. */
    private static final long PAUSE_MILLIS = 10;

    /**
     * The prefix of keys that are requested only once. Their grants show when the cluster serves again, even while lost
     * replies keep other keys locked.
     */
    static final String FRESH_KEYS = "drill-fresh-";

    private static final int FRESH_KEY_WORKERS = 2;

    /** The refusals that no retry can overcome. */
    private static final Set<Refusal.Reason> FINAL_REFUSALS = Set.of(
            Refusal.Reason.AUTH_FAILED,
            Refusal.Reason.TLS,
            Refusal.Reason.NOT_TICKETING,
            Refusal.Reason.OTHER_WIRE,
            Refusal.Reason.BAD_REQUEST);

    private final DrillPlan plan;
    private final String keyTag;
    private final TicketingClient client;
    private final OwnerSource owners;
    private final BoundedHistory kept = new BoundedHistory(KEPT_OPERATIONS);
    private final OperationCounts counts;
    private final HistoryRecorder recorder;
    private final List<Thread> workers = new ArrayList<>();
    private final AtomicLong grants = new AtomicLong();
    private final CompletableFuture<Optional<Problem>> firstAnswer = new CompletableFuture<>();
    private volatile Problem lastFailure = Problem.verbatim("");
    private volatile boolean ending;

    /**
     * Creates the workers without starting them.
     *
     * @param client a client that never retries on its own
     * @param keyTag a text that is inserted into every key, which separates loads that overlap in time but are checked
     *     individually
     * @param watcher receives each operation when its request is sent and again when its reply arrives
     */
    public Load(DrillPlan plan, TicketingClient client, Random random, String keyTag, Consumer<Operation> watcher) {
        this.keyTag = keyTag;
        this.plan = plan;
        this.client = client;
        this.owners = new OwnerSource(random);
        this.counts = new OperationCounts(System.nanoTime(), plan.keys());
        this.recorder =
                new HistoryRecorder(System::nanoTime, kept.andThen(counts).andThen(watcher));
    }

    public void start() {
        for (int i = 0; i < plan.workers(); i++) {
            work(i, plan.retries(), (worker, turn) -> "drill-" + keyTag + (worker + turn) % plan.keys());
        }
        for (int i = 0; i < FRESH_KEY_WORKERS; i++) {
            // These workers never retry. If a grant's reply was lost, a retry would wait behind that grant, which would
            // look like an outage of the cluster.
            work(plan.workers() + i, false, (worker, turn) -> FRESH_KEYS + keyTag + worker + "-" + turn);
        }
    }

    private void work(int worker, boolean retries, KeyChoice choice) {
        workers.add(Thread.ofVirtual().name("drill-worker-" + worker).start(() -> {
            for (int turn = 0; !ending; turn++) {
                KeySet keys = KeySet.of(Key.of(choice.key(worker, turn)));
                acquire(worker, keys, retries).ifPresent(token -> holdAndRelease(worker, keys, token));
            }
        }));
    }

    /** Chooses the key that a worker acquires in a given iteration. */
    @FunctionalInterface
    private interface KeyChoice {
        String key(int worker, int turn);
    }

    private Optional<Long> acquire(int worker, KeySet keys, boolean retries) {
        AcquireRequest request = new AcquireRequest(keys, plan.waitSeconds(), plan.leaseSeconds(), owners.next());
        long giveUpNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.waitSeconds());
        Outcome outcome = attempt(worker, request);
        while (retries && !isServed(outcome) && !ending && System.nanoTime() - giveUpNanos < 0) {
            outcome = attempt(worker, request);
        }
        if (outcome instanceof Outcome.Granted(long token)) {
            grants.incrementAndGet();
            return Optional.of(token);
        }
        return Optional.empty();
    }

    private Outcome attempt(int worker, AcquireRequest request) {
        HistoryRecorder.Call call = recorder.called(
                "worker " + worker,
                new Request.Acquire(
                        request.keys(),
                        request.owner(),
                        TimeUnit.SECONDS.toNanos(request.waitSeconds()),
                        TimeUnit.SECONDS.toNanos(request.leaseSeconds())));
        AcquireOutcome reply = client.acquire(request).join();
        Outcome outcome = outcomeOf(reply);
        call.returned(outcome);
        noteStart(reply);
        pauseUnlessServed(outcome);
        return outcome;
    }

    private void noteStart(AcquireOutcome reply) {
        switch (reply) {
            case AcquireOutcome.Granted _ -> firstAnswer.complete(Optional.empty());
            case AcquireOutcome.Refused(Refusal refusal)
            when FINAL_REFUSALS.contains(refusal.reason()) -> firstAnswer.complete(Optional.of(refusal.problem()));
            case AcquireOutcome.Refused(Refusal refusal) -> lastFailure = refusal.problem();
            case AcquireOutcome.Unknown unknown -> lastFailure = unknown.problem();
            case AcquireOutcome.TimedOut _, AcquireOutcome.Busy _, AcquireOutcome.Moved _ -> {}
        }
    }

    /**
     * Waits until a worker has been granted a key, because a fault without load would measure nothing.
     *
     * @throws IOException with the client's reason, on timeout or as soon as the cluster rejects the client
     */
    void awaitFirstGrant(Duration timeout) throws IOException, InterruptedException {
        Optional<Problem> refusal;
        try {
            refusal = firstAnswer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException unserved) {
            throw new ProblemException(AppProblem.of("drill.unserved", timeout.toSeconds(), lastFailure), unserved);
        }
        if (refusal.isPresent()) {
            throw new ProblemException(AppProblem.of("drill.refused", refusal.get()));
        }
    }

    private static Outcome outcomeOf(AcquireOutcome outcome) {
        return switch (outcome) {
            case AcquireOutcome.Granted(long token) -> new Outcome.Granted(token);
            case AcquireOutcome.TimedOut _ -> new Outcome.TimedOut();
            case AcquireOutcome.Busy _ -> new Outcome.Busy();
            case AcquireOutcome.Moved _, AcquireOutcome.Refused _ -> new Outcome.NothingDone();
            case AcquireOutcome.Unknown _ -> new Outcome.Unknown();
        };
    }

    /**
     * Holds the key for the planned time, and then retries the release until the server answers "released" or "not
     * current".
     */
    private void holdAndRelease(int worker, KeySet keys, long token) {
        pause(plan.hold().toMillis());
        Outcome outcome = release(worker, keys, token);
        while (!ending && !isServed(outcome)) {
            outcome = release(worker, keys, token);
        }
    }

    private Outcome release(int worker, KeySet keys, long token) {
        HistoryRecorder.Call call = recorder.called("worker " + worker, new Request.Release(keys, token));
        Outcome outcome =
                outcomeOf(client.release(new ReleaseRequest(keys, token)).join());
        call.returned(outcome);
        pauseUnlessServed(outcome);
        return outcome;
    }

    private static Outcome outcomeOf(ReleaseOutcome outcome) {
        return switch (outcome) {
            case ReleaseOutcome.Released _ -> new Outcome.Released();
            case ReleaseOutcome.NotCurrent _ -> new Outcome.NotCurrent();
            case ReleaseOutcome.OtherKeySet _, ReleaseOutcome.Moved _, ReleaseOutcome.Refused _ ->
                new Outcome.NothingDone();
            case ReleaseOutcome.Unknown _ -> new Outcome.Unknown();
        };
    }

    private static boolean isServed(Outcome outcome) {
        return !(outcome instanceof Outcome.Unknown || outcome instanceof Outcome.NothingDone);
    }

    private static void pauseUnlessServed(Outcome outcome) {
        if (!isServed(outcome)) {
            pause(PAUSE_MILLIS);
        }
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the number of grants so far. */
    public long grants() {
        return grants.get();
    }

    /** Returns the requests and replies recorded so far, up to the limit of stored operations. */
    public History history() {
        return kept.history();
    }

    /** Returns the statistics of all requests and replies. Read the statistics only after the load has stopped. */
    OperationCounts counts() {
        return counts;
    }

    /** Stops the load and waits until every worker has its last reply. */
    @Override
    public void close() {
        ending = true;
        try {
            for (Thread worker : workers) {
                worker.join();
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
