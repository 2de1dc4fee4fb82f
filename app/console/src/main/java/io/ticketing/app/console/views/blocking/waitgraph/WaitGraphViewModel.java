package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraph;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds who waits for whom, the wait cycles, and the grants that were out of queue order. Cycles are updated at once.
 * The waits, of which there are many, are updated once per second and never while the user interacts with the table.
 * Use this class only on the JavaFX thread.
 */
public final class WaitGraphViewModel {
    private static final long SECOND = 1_000_000_000L;

    private final InsightSource source;
    private final ObservableList<WaitLink> links = FXCollections.observableArrayList();
    private final ObservableList<WaitCycle> cycles = FXCollections.observableArrayList();
    private final ObservableList<Overtaking> errors = FXCollections.observableArrayList();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Set<List<Long>> onCycles = Set.of();
    private boolean isTaken;
    private long takenNanos;
    private final RecentInteraction interaction = new RecentInteraction();

    public WaitGraphViewModel(InsightSource source) {
        this.source = source;
    }

    /** Returns who waits for whom, longest wait first. */
    public ObservableList<WaitLink> links() {
        return links;
    }

    /** Returns the wait cycles, whether or not they are deadlocks. */
    public ObservableList<WaitCycle> cycles() {
        return cycles;
    }

    /** Returns the waiters that were overtaken when a released key was granted to another request, newest first. */
    public ObservableList<Overtaking> errors() {
        return errors;
    }

    /** Returns the newest graph, which includes the total number of waits and the number not shown. */
    public WaitGraph graph() {
        return newest.graph();
    }

    /** Returns the report on whether the queues were served in order. */
    public FairnessReport fairness() {
        return newest.fairness();
    }

    public boolean isOnCycle(WaitLink link) {
        return cycleTest().test(link);
    }

    /** Returns {@link #isOnCycle} as a predicate that keeps using the current cycles. */
    Predicate<WaitLink> cycleTest() {
        Set<List<Long>> now = onCycles;
        return link -> now.contains(identity(link));
    }

    private static List<Long> identity(WaitLink link) {
        return List.of(link.fencingToken(), link.request().sequence());
    }

    /** Records a user interaction with the table, which freezes its rows for a second. */
    public void touch(long nowNanos) {
        interaction.note(nowNanos);
    }

    /** Updates the lists if there is a new snapshot. */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    public void tick(long nowNanos) {
        InsightSnapshot next = source.newest();
        if (next == newest) {
            return;
        }
        newest = next;
        ItemLists.update(cycles, next.graph().cycles());
        ItemLists.update(errors, next.fairness().errors());
        onCycles = next.graph().cycles().stream()
                .flatMap(cycle -> cycle.links().stream())
                .map(WaitGraphViewModel::identity)
                .collect(Collectors.toCollection(HashSet::new));
        if (!interaction.isRecent(nowNanos) && (!isTaken || links.isEmpty() || nowNanos - takenNanos >= SECOND)) {
            isTaken = true;
            takenNanos = nowNanos;
            ItemLists.update(links, next.graph().links());
        }
    }
}
