package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Holds back a leader's new requests before a stop or a transfer of leadership, so that it can deliver what it has
 * decided. The requests cannot simply be declined: a client of wire 0.3 would close its connection, and miss the grants
 * that are on their way to it. Use it only on the loop thread.
 */
final class Drain {
    /** A connection can have any number of releases under way, so the total needs a bound of its own. */
    private static final int MAX_HELD = 8 * LeaderTerm.MAX_WAITING;

    private List<Command> held = new ArrayList<>();
    private CompletableFuture<Void> drained = new CompletableFuture<>();
    /** A stop and a transfer of leadership can overlap. */
    private int callers;

    /** Returns a future that completes at {@link #complete}. */
    CompletableFuture<Void> begin() {
        if (callers++ == 0) {
            drained = new CompletableFuture<>();
        }
        return drained;
    }

    /** Undoes one {@link #begin}, and returns the commands that can be applied now. */
    List<Command> end() {
        return --callers == 0 ? takeHeld() : List.of();
    }

    boolean isActive() {
        return callers > 0;
    }

    /** Records that no reply is on its way through the log. */
    void complete() {
        drained.complete(null);
    }

    boolean isFull() {
        return held.size() >= MAX_HELD;
    }

    /** Keeps the command for later if necessary, and returns whether the leader must leave it alone for now. */
    boolean holds(Command command) {
        if (!isActive()) {
            return false;
        }
        // Until the drain is complete, the leader still takes back what it cannot deliver. Such commands are also kept:
        // repeating them is harmless, and a disconnect must follow the requests of its connection.
        held.add(command);
        return command instanceof Command.Request || drained.isDone();
    }

    List<Command> takeHeld() {
        List<Command> all = held;
        held = new ArrayList<>();
        return all;
    }
}
