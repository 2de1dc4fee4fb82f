package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.state.Store;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Follows the console's explanations of force releases until the journal has them, and warns of those that it lacks. Use
 * this class only on the thread of the {@link IntentRunner}.
 */
final class ReasonSharing {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** A release without a reply may wait for an election, and the keys of the next leader then show its outcome. */
    private static final long DOUBT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Store store;
    private final LongSupplier nanoTime;
    private final Executor later;
    private final Consumer<Problem> warnings;
    private final List<Open> open = new ArrayList<>();
    private boolean isTickDue;

    private static final class Open {
        final SharedReason reason;
        final long beganNanos;
        long newsNanos;
        boolean hasWarned;

        Open(SharedReason reason, long nowNanos) {
            this.reason = reason;
            beganNanos = nowNanos;
            newsNanos = nowNanos;
        }
    }

    /**
     * Creates an instance with nothing to follow.
     *
     * @param later runs a task on this thread after a short pause
     */
    ReasonSharing(Store store, LongSupplier nanoTime, Executor later, Consumer<Problem> warnings) {
        this.store = store;
        this.nanoTime = nanoTime;
        this.later = later;
        this.warnings = warnings;
    }

    /** Begins to share a reason, unless no observer port has answered. The dialog has then not promised it. */
    void share(SharedReason reason) {
        if (SharedReason.isPossible(store.state().nodes())) {
            open.add(new Open(reason, nanoTime.getAsLong()));
            advance();
        }
    }

    private void advance() {
        open.removeIf(this::isDone);
        if (!open.isEmpty() && !isTickDue) {
            isTickDue = true;
            later.execute(() -> {
                isTickDue = false;
                advance();
            });
        }
    }

    private boolean isDone(Open one) {
        long nowNanos = nanoTime.getAsLong();
        boolean wasAnswered = one.reason.isAnswered();
        one.reason.assumeReleased(endedAmong(one.reason.doubtful()));
        if (one.reason.advance() || wasAnswered) {
            one.newsNanos = nowNanos;
        }
        if (!one.reason.isAnswered() && nowNanos - one.newsNanos < PATIENCE_NANOS) {
            return false;
        }
        warn(one);
        return one.reason.doubtful().isEmpty() || nowNanos - one.beganNanos > DOUBT_NANOS;
    }

    private Set<SeenLock> endedAmong(List<SeenLock> locks) {
        return locks.isEmpty() || !store.state().link().isLive()
                ? Set.of()
                : store.ask((state, keys) -> locks.stream()
                                .filter(lock -> state.link().isLive() && keys.token(lock.key()) != lock.fencingToken())
                                .collect(Collectors.toSet()))
                        .orElse(Set.of());
    }

    private void warn(Open one) {
        if (!one.hasWarned) {
            Optional<Problem> warning = one.reason.warning();
            warning.ifPresent(warnings);
            one.hasWarned = warning.isPresent();
        }
    }

    /** Gives up, because the connections close. */
    void leave() {
        for (Open one : open) {
            var _ = one.reason.advance();
            warn(one);
        }
        open.clear();
    }
}
