package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.ClickedFault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Remembers the newest faults that the user clicked, so that they can be saved as a plan. It is thread-safe. */
final class ClickLog {
    static final int MAX_FAULTS = 100;

    private final List<Entry> entries = new ArrayList<>();

    private record Entry(ClickedFault click, OptionalInt clientFaultId) {}

    synchronized void injected(Injection injection) {
        add(
                new ClickedFault.OnNode(injection.placed(), injection.onLeader()),
                injection.atNanos(),
                OptionalInt.empty());
    }

    synchronized void injected(InjectedFault fault, ClientActivity activity) {
        int client = fault.client().orElseThrow();
        long earlier = activity.clients().stream()
                .filter(other -> other.connected() && other.id() < client)
                .count();
        add(
                new ClickedFault.OnClient(fault.fault(), (int) earlier + 1),
                fault.orderedNanos(),
                OptionalInt.of(fault.id()));
    }

    private void add(ClickedFault.Target target, long atNanos, OptionalInt clientFaultId) {
        entries.add(new Entry(new ClickedFault(target, atNanos, OptionalLong.empty()), clientFaultId));
        if (entries.size() > MAX_FAULTS) {
            entries.removeFirst();
        }
    }

    synchronized void undone(PlacedFault fault, long nowNanos) {
        end(
                entry -> entry.click.target() instanceof ClickedFault.OnNode node
                        && node.fault().coincidesWith(fault),
                nowNanos);
    }

    /** Ends a client's fault. A fault that never hit is forgotten, because the user has taken the click back. */
    synchronized void undone(InjectedFault fault, long nowNanos) {
        Predicate<Entry> isIt = entry -> entry.clientFaultId.equals(OptionalInt.of(fault.id()));
        if (fault.hit()) {
            end(isIt, nowNanos);
        } else {
            entries.removeIf(isIt);
        }
    }

    /** Ends all faults of this node. */
    synchronized void restarted(int slot, long nowNanos) {
        end(
                entry -> entry.click.target() instanceof ClickedFault.OnNode node
                        && node.fault().hits(slot),
                nowNanos);
    }

    private void end(Predicate<Entry> which, long nowNanos) {
        entries.replaceAll(
                entry -> which.test(entry) && entry.click.undoneNanos().isEmpty()
                        ? new Entry(entry.click.undoneAt(nowNanos), entry.clientFaultId)
                        : entry);
    }

    synchronized void clear() {
        entries.clear();
    }

    /** Returns the faults, oldest first. */
    synchronized List<ClickedFault> all() {
        return entries.stream().map(Entry::click).toList();
    }
}
