package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.blocking.FairnessReport;
import io.ticketing.app.insight.blocking.Overtaking;
import io.ticketing.app.insight.blocking.WaitCycle;
import io.ticketing.app.insight.blocking.WaitGraph;
import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.ui.kit.RecentTouch;
import io.ticketing.app.ui.kit.ShownLists;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * The links, cycles and violations. Cycles are shown at once; links, which are many, once a second and never while
 * somebody acts on the table. On the JavaFX thread.
 */
public final class WaitGraphViewModel {
    private static final long SECOND = 1_000_000_000L;

    private final Insights insights;
    private final ObservableList<WaitLink> links = FXCollections.observableArrayList();
    private final ObservableList<WaitCycle> cycles = FXCollections.observableArrayList();
    private final ObservableList<Overtaking> errors = FXCollections.observableArrayList();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Set<List<Long>> onCycles = Set.of();
    private boolean isTaken;
    private long takenNanos;
    private final RecentTouch touch = new RecentTouch();

    /** Nothing yet. */
    public WaitGraphViewModel(Insights insights) {
        this.insights = insights;
    }

    /** Who waits for whom, the longest wait first. */
    public ObservableList<WaitLink> links() {
        return links;
    }

    /** The cycles of waits, whether they are deadlocks or not. */
    public ObservableList<WaitCycle> cycles() {
        return cycles;
    }

    /** Who was overtaken on the release path, newest first. */
    public ObservableList<Overtaking> errors() {
        return errors;
    }

    /** How many wait in all, and how many of them are not shown. */
    public WaitGraph graph() {
        return newest.graph();
    }

    /** How the queues were served. */
    public FairnessReport fairness() {
        return newest.fairness();
    }

    /** Whether a link is part of a cycle. */
    public boolean isOnCycle(WaitLink link) {
        return cycleTest().test(link);
    }

    /** The same for later, as it is now. */
    Predicate<WaitLink> cycleTest() {
        Set<List<Long>> now = onCycles;
        return link -> now.contains(identity(link));
    }

    private static List<Long> identity(WaitLink link) {
        return List.of(link.fencingToken(), link.request().sequence());
    }

    /** Somebody acts on the table: its rows stay for a second. */
    public void touch(long nowNanos) {
        touch.note(nowNanos);
    }

    /** Takes what is new. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    public void tick(long nowNanos) {
        InsightSnapshot next = insights.newest();
        if (next == newest) {
            return;
        }
        newest = next;
        ShownLists.update(cycles, next.graph().cycles());
        ShownLists.update(errors, next.fairness().errors());
        onCycles = next.graph().cycles().stream()
                .flatMap(cycle -> cycle.links().stream())
                .map(WaitGraphViewModel::identity)
                .collect(Collectors.toCollection(HashSet::new));
        if (!touch.lasts(nowNanos) && (!isTaken || links.isEmpty() || nowNanos - takenNanos >= SECOND)) {
            isTaken = true;
            takenNanos = nowNanos;
            ShownLists.update(links, next.graph().links());
        }
    }
}
