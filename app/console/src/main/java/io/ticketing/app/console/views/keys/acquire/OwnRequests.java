package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.views.actions.requests.RequestStatusFormatter;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.QueuePlace;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Tells where the console's own acquires stand, and ends them. Use this class only on the JavaFX thread. */
public final class OwnRequests {

    private final Texts texts = Texts.forPackageOf(OwnRequests.class);
    private final KeysViewModel keys;
    private final RequestStatusFormatter statuses;
    private final Consumer<Intent> intents;

    public OwnRequests(KeysViewModel keys, NameLookup names, Consumer<Intent> intents) {
        this.keys = keys;
        this.statuses = new RequestStatusFormatter(names);
        this.intents = intents;
    }

    /** Returns the acquires on the current server, newest first. */
    List<RequestEntry> all() {
        ConsoleState state = keys.state();
        return state.target().isEmpty()
                ? List.of()
                : state.requests().stream()
                        .filter(entry -> entry.isAcquire() && !(entry.status() instanceof RequestStatus.Left))
                        .toList();
    }

    boolean blocksOthers(RequestEntry entry) {
        return entry.isHeld()
                && observedLock(entry).filter(key -> key.waiters() > 0).isPresent();
    }

    /** Releases the lock, or cancels the request if it still waits. */
    void end(RequestEntry entry) {
        intents.accept(
                entry.isHeld()
                        ? new Intent.Release(entry.key(), entry.fencingToken())
                        : new Intent.CancelAcquire(entry.id()));
    }

    /** Returns a sentence about the request, which calls its key by the given name. */
    String describe(RequestEntry entry, String name, long nowNanos) {
        if (entry.isRunning()) {
            return describeWait(entry, name);
        }
        if (entry.isHeld()) {
            return describeLock(entry, name, nowNanos);
        }
        return entry.status() instanceof RequestStatus.Granted
                ? texts.text("own.gone", name)
                : texts.text("own.ended", name, statuses.of(entry.status()));
    }

    private String describeWait(RequestEntry entry, String name) {
        if (!isLive()) {
            return texts.text("own.asked.stale", name);
        }
        Optional<ReportedKey> key = keys.row(entry.key()).map(KeyRow::state);
        List<ObservedWaiter> queue = key.map(ReportedKey::queue).orElse(List.of());
        Optional<QueuePlace> place = QueuePlace.of(entry, queue);
        if (place.isPresent()) {
            boolean isExact = place.get().isCertain() && !keys.state().nodes().isRelay();
            return texts.text(
                    isExact ? "own.place" : "own.place.estimated",
                    name,
                    Ordinals.of(place.get().number()));
        }
        // A server reports only the front of a long queue.
        boolean isCut = !queue.isEmpty() && key.orElseThrow().waiters() > queue.size();
        return isCut ? texts.text("own.place.far", name, Formats.count(queue.size())) : texts.text("own.asked", name);
    }

    private String describeLock(RequestEntry entry, String name, long nowNanos) {
        if (leaseEndNanos(entry) - nowNanos <= 0) {
            return texts.text("own.expired", name);
        }
        return observedLock(entry)
                .map(key -> texts.text(
                        key.waiters() == 0 ? "own.held.alone" : "own.held.queue", name, Formats.count(key.waiters())))
                .orElseGet(() -> texts.text(isLive() ? "own.held" : "own.held.stale", name));
    }

    /** Returns the rest of the lease or the wait, or an empty string if nothing is left. */
    String timeLeft(RequestEntry entry, long nowNanos) {
        long endNanos = entry.isHeld() ? leaseEndNanos(entry) : entry.waitEndNanos();
        long leftNanos = endNanos - nowNanos;
        return entry.isOpen() && leftNanos > 0
                ? texts.text(entry.isHeld() ? "own.left.lease" : "own.left.wait", Formats.seconds(leftNanos))
                : "";
    }

    private long leaseEndNanos(RequestEntry entry) {
        return observedLock(entry)
                .map(ReportedKey::holder)
                .map(ObservedHolder::leaseEndsNanos)
                .orElseGet(entry::estimatedLeaseEndNanos);
    }

    /** Returns the key if live data shows it as ours. Just after the reply, it may still show the previous holder. */
    private Optional<ReportedKey> observedLock(RequestEntry entry) {
        return keys.row(entry.key()).filter(row -> isLive() && row.isOurs()).map(KeyRow::state);
    }

    private boolean isLive() {
        return keys.state().link().isLive();
    }
}
