package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Remembers the newest faults of clients that the user clicked, so that they can be saved as a plan. It is thread-safe. */
final class ClickLog {
    static final int MAX_FAULTS = 100;

    private final SequencedMap<Integer, ClickedFault> byId = new LinkedHashMap<>();

    synchronized void injected(InjectedFault fault, ClientActivity activity) {
        int client = fault.client().orElseThrow();
        long earlier = activity.clients().stream()
                .filter(other -> other.connected() && other.id() < client)
                .count();
        byId.put(
                fault.id(),
                new ClickedFault(fault.fault(), (int) earlier + 1, fault.orderedNanos(), OptionalLong.empty()));
        if (byId.size() > MAX_FAULTS) {
            byId.pollFirstEntry();
        }
    }

    /** Ends a fault. A fault that never hit is forgotten, because the user has taken the click back. */
    synchronized void undone(InjectedFault fault, long nowNanos) {
        if (fault.hit()) {
            byId.computeIfPresent(
                    fault.id(), (_, click) -> click.undoneNanos().isEmpty() ? click.undoneAt(nowNanos) : click);
        } else {
            byId.remove(fault.id());
        }
    }

    /** Returns the faults, oldest first. */
    synchronized List<ClickedFault> all() {
        return List.copyOf(byId.values());
    }
}
