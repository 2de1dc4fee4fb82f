package io.ticketing.app.learn.classroom;

import io.ticketing.app.learn.classroom.LearnerStatus.Action;
import io.ticketing.app.learn.classroom.LearnerStatus.Phase;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.KeySet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A learner on the web page. A browser cannot speak the lock protocol, so this class keeps a client connection for the
 * learner, from the first acquire on. The connection stays open while the learner's phone sleeps. This class is not thread-safe.
 */
final class WebLearner implements AutoCloseable {
    private static final KeySet KEYS = KeySet.of(ClassRoster.KEY);

    private final String name;
    private final Supplier<TicketingClient> connector;
    private final LongSupplier owners;
    private final LongPredicate wasForceReleased;
    private final LongSupplier nanoTime;
    private @Nullable TicketingClient client;
    private LearnerStatus beforeReply = new LearnerStatus(Phase.IDLE, 0, 0);
    private CompletableFuture<LearnerStatus> afterReply = new CompletableFuture<>();

    WebLearner(
            String name,
            Supplier<TicketingClient> connector,
            LongSupplier owners,
            LongPredicate wasForceReleased,
            LongSupplier nanoTime) {
        this.name = name;
        this.connector = connector;
        this.owners = owners;
        this.wasForceReleased = wasForceReleased;
        this.nanoTime = nanoTime;
    }

    String name() {
        return name;
    }

    LearnerStatus status() {
        LearnerStatus known = afterReply.getNow(beforeReply);
        return known.phase() == Phase.HOLDING && wasForceReleased.test(known.fencingToken())
                ? now(Phase.FORCE_RELEASED, known.fencingToken())
                : known.at(nanoTime.getAsLong());
    }

    /** Ignores an action that is not possible now, such as the second half of a double tap. */
    void perform(Action action) {
        LearnerStatus status = status();
        if (status.phase().actions().contains(action)) {
            afterReply = switch (action) {
                case ACQUIRE -> acquire();
                case RELEASE -> release(status.fencingToken());
                case LEAVE -> leaveQueue();
            };
        }
    }

    private CompletableFuture<LearnerStatus> acquire() {
        beforeReply = now(Phase.WAITING, 0);
        var request = new AcquireRequest(KEYS, ClassRoster.WAIT_SECONDS, ClassRoster.LEASE_SECONDS, owners.getAsLong());
        return client().acquire(request).thenApply(outcome -> switch (outcome) {
            case AcquireOutcome.Granted(long token) -> now(Phase.HOLDING, token);
            case AcquireOutcome.TimedOut _ -> now(Phase.TIMED_OUT, 0);
            case AcquireOutcome.Busy _ -> now(Phase.BUSY, 0);
            case AcquireOutcome.Moved _, AcquireOutcome.Refused _, AcquireOutcome.Unknown _ -> now(Phase.FAILED, 0);
        });
    }

    private CompletableFuture<LearnerStatus> release(long token) {
        beforeReply = now(Phase.RELEASING, token);
        return client().release(new ReleaseRequest(KEYS, token)).thenApply(outcome -> switch (outcome.type()) {
            case RELEASED -> now(Phase.RELEASED, token);
            case NOT_CURRENT -> now(Phase.NOT_CURRENT, token);
            case OTHER_KEY_SET, MOVED, REFUSED, UNKNOWN -> now(Phase.FAILED, token);
        });
    }

    /** Only closing the connection withdraws a request. A grant that has arrived in the meantime still counts. */
    private CompletableFuture<LearnerStatus> leaveQueue() {
        close();
        return afterReply.thenApply(last -> last.phase() == Phase.HOLDING ? last : now(Phase.IDLE, 0));
    }

    private LearnerStatus now(Phase phase, long token) {
        return new LearnerStatus(phase, token, nanoTime.getAsLong());
    }

    private TicketingClient client() {
        if (client == null) {
            client = connector.get();
        }
        return client;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
