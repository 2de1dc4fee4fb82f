package io.ticketing.app.console.views.keys.own;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the few lines that the {@link OwnRequestsBar} shows. Their number changes only when the operator does
 * something, because the bar's height moves the controls above it. A request that ends therefore keeps its line until the next is sent.
 */
final class ShownRequests {

    private final Predicate<OwnLine> blocksOthers;
    private List<OwnLine> shown = List.of();
    private final Set<Long> hiddenWaits = new HashSet<>();
    private long newestId;

    ShownRequests(Predicate<OwnLine> blocksOthers) {
        this.blocksOthers = blocksOthers;
    }

    /**
     * Returns the lines to show, oldest first. The newest request has priority, then leases that end, losses, and the locks that others wait for.
     *
     * @param all the lines, the one with the newest request first
     * @param isInUse whether the pointer or the focus is on the bar, so that no line may take another's place
     */
    List<OwnLine> update(List<OwnLine> all, int maxLines, boolean isInUse) {
        List<OwnLine> kept = all.stream().filter(this::isShown).toList();
        long knownId = newestId;
        newestId = all.isEmpty()
                ? knownId
                : Math.max(knownId, all.getFirst().newest().id());
        List<OwnLine> due = all.stream()
                .filter(line -> isPending(line) || line.newest().id() > knownId || (isNewest(line) && isShown(line)))
                .filter(_ -> !isInUse || newestId != knownId)
                .sorted(Comparator.comparing((OwnLine line) -> !isNewest(line))
                        .thenComparingInt(line -> Math.min(line.state().compareTo(OwnLine.State.HELD), 0))
                        .thenComparing(line -> !blocksOthers.test(line))
                        .thenComparingLong(OwnLine::rank))
                .toList();
        shown = Stream.concat(due.stream(), kept.stream())
                .distinct()
                .limit(Math.min(
                        maxLines, newestId == knownId || isInUse ? Math.max(due.size(), kept.size()) : due.size()))
                .sorted(Comparator.comparingLong(OwnLine::id))
                .toList();
        all.stream().filter(line -> line.state() == OwnLine.State.RUNNING).forEach(line -> hiddenWaits.add(line.id()));
        hiddenWaits.retainAll(
                all.stream().filter(line -> !isShown(line)).map(OwnLine::id).collect(Collectors.toSet()));
        return shown;
    }

    /** Returns whether the operator has something to do about the line, or has not seen that its wait has failed. */
    boolean isPending(OwnLine line) {
        return line.isDue() || (line.state() == OwnLine.State.FAILED && hiddenWaits.contains(line.id()));
    }

    private boolean isNewest(OwnLine line) {
        return line.newest().id() == newestId;
    }

    boolean isShown(OwnLine line) {
        return shown.stream().anyMatch(other -> other.id() == line.id());
    }

    void noteSeen(OwnLine line) {
        hiddenWaits.remove(line.id());
    }

    void dismiss(Predicate<OwnLine> which) {
        shown = shown.stream().filter(which.negate()).toList();
    }
}
