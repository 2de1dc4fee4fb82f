package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.operations.state.RequestEntry;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the few requests that the {@link OwnRequestsBar} shows. Their number changes only when the operator does
 * something, because the bar's height moves the controls above it. A request that ends therefore keeps its line.
 */
final class ShownRequests {
    private static final int MAX_LINES = 3;

    private final Predicate<RequestEntry> blocksOthers;
    private List<RequestEntry> shown = List.of();
    private long newestId;

    ShownRequests(Predicate<RequestEntry> blocksOthers) {
        this.blocksOthers = blocksOthers;
    }

    /**
     * Returns the requests to show, oldest first. The newest request has priority, and then the locks that others wait for.
     *
     * @param all the acquires, newest first
     * @param isInUse whether the pointer or the focus is on the bar, so that no request may take another's line
     */
    List<RequestEntry> update(List<RequestEntry> all, boolean isInUse) {
        List<RequestEntry> kept = all.stream().filter(this::isShown).toList();
        long knownId = newestId;
        newestId = all.isEmpty() ? knownId : Math.max(knownId, all.getFirst().id());
        if (isInUse && newestId == knownId) {
            shown = kept.reversed();
            return shown;
        }
        List<RequestEntry> due = all.stream()
                .filter(entry -> entry.isOpen() || entry.id() > knownId || (entry.id() == newestId && isShown(entry)))
                .sorted(Comparator.comparing((RequestEntry entry) -> entry.id() != newestId)
                        .thenComparing(entry -> !blocksOthers.test(entry)))
                .toList();
        shown = Stream.concat(due.stream(), kept.stream())
                .distinct()
                .limit(Math.clamp(due.size(), kept.size(), MAX_LINES))
                .sorted(Comparator.comparingLong(RequestEntry::id))
                .toList();
        return shown;
    }

    boolean isShown(RequestEntry entry) {
        return shown.stream().anyMatch(other -> other.id() == entry.id());
    }

    void dismissEnded() {
        shown = shown.stream().filter(RequestEntry::isOpen).toList();
    }
}
