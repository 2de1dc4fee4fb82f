package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Nodes;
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
 * Follows the console's explanations of force releases until the journal lists them, and warns of those that take long. Use
 * this class only on the thread of the {@link IntentRunner}.
 */
final class ReasonSharing {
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
        boolean hasWarned;

        Open(SharedReason reason, long nowNanos) {
            this.reason = reason;
            beganNanos = nowNanos;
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

    /** Even after this, the link sends the entries to each node that connects. */
    private boolean isDone(Open one) {
        long nowNanos = nanoTime.getAsLong();
        SharedReason reason = one.reason;
        Nodes nodes = store.state().nodes();
        reason.assumeReleased(endedAmong(reason.doubtful()));
        reason.advance(nowNanos);
        if (!reason.isSettled(nodes, nowNanos)) {
            return false;
        }
        warn(one, reason.awaitsNode(nodes));
        return (reason.isDone() && reason.doubtful().isEmpty())
                || (reason.isWritten() && nowNanos - one.beganNanos > DOUBT_NANOS);
    }

    private Set<SeenLock> endedAmong(List<SeenLock> locks) {
        return locks.isEmpty() || !store.state().link().isLive()
                ? Set.of()
                : store.ask((state, keys) -> locks.stream()
                                .filter(lock -> state.link().isLive() && keys.token(lock.key()) != lock.fencingToken())
                                .collect(Collectors.toSet()))
                        .orElse(Set.of());
    }

    private void warn(Open one, boolean goesOn) {
        if (!one.hasWarned) {
            Optional<Problem> warning = one.reason.warning();
            warning.map(why -> goesOn ? AppProblem.of("release.unshared.again", why) : why)
                    .ifPresent(warnings);
            one.hasWarned = warning.isPresent();
        }
    }

    /** Warns of a reason whose server the operator has left while its locks were released. */
    void giveUp(SharedReason reason) {
        reason.warning().ifPresent(warnings);
    }

    /** Gives up, because the connections close. */
    void leave() {
        for (Open one : open) {
            one.reason.advance(nanoTime.getAsLong());
            warn(one, false);
        }
        open.clear();
    }
}
