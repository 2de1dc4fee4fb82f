package io.ticketing.app.console.views.contention.blockers;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Lists the blockers, those with a finding first and then by the waiting that they have caused. An expanded blocker is followed by the tree of the clients that it blocks. Rows do
 * not move while the user interacts with them. Use this class only on the JavaFX thread.
 */
final class BlockersViewModel {
    private final InsightSource source;
    private final Supplier<Diagnosis> diagnosis;
    private final ObservableList<LiveRow<BlockerRow>> shown = FXCollections.observableArrayList();
    private final Set<Subject> opened = new HashSet<>();
    private final RecentInteraction interaction = new RecentInteraction();
    private Blockers blockers = InsightSnapshot.NONE.blockers();
    private Blockers newest = blockers;

    BlockersViewModel(InsightSource source, Supplier<Diagnosis> diagnosis) {
        this.source = source;
        this.diagnosis = diagnosis;
    }

    ObservableList<LiveRow<BlockerRow>> shown() {
        return shown;
    }

    int leftOut() {
        return blockers.leftOut();
    }

    /** Returns the rows of all trees, including collapsed ones. */
    List<BlockerRow> all() {
        return ranked(newest).stream()
                .flatMap(blocker -> BlockerRow.treeOf(blocker).stream())
                .toList();
    }

    /** Returns the blockers in the order of the table. */
    List<Blocker> ranked() {
        return ranked(newest);
    }

    private List<Blocker> ranked(Blockers of) {
        Diagnosis now = diagnosis.get();
        return of.worst().stream()
                .map(blocker -> Map.entry(
                        blocker,
                        BlockerRow.of(blocker)
                                .findingIn(now)
                                .map(now.active()::indexOf)
                                .orElse(Integer.MAX_VALUE)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean isOpen(Blocker blocker) {
        return opened.contains(blocker.client().subject());
    }

    void setOpen(Blocker blocker, boolean isOpen) {
        if (isOpen) {
            opened.add(blocker.client().subject());
        } else {
            opened.remove(blocker.client().subject());
        }
        ItemLists.update(shown, updatedRows(blockers));
    }

    void touch(long paceNanos) {
        interaction.note(paceNanos);
    }

    @SuppressWarnings("ReferenceEquality") // The value is large, and is the same object while unchanged.
    void tick(long paceNanos) {
        Blockers next = source.newest().blockers();
        if (next != blockers && (shown.isEmpty() || !interaction.isRecent(paceNanos))) {
            blockers = next;
            opened.retainAll(next.worst().stream()
                    .map(blocker -> blocker.client().subject())
                    .toList());
            ItemLists.update(shown, updatedRows(next));
        } else if (next != newest) {
            // Update the values in the existing rows without reordering them.
            var _ = updatedRows(next);
        }
        newest = next;
    }

    private List<LiveRow<BlockerRow>> updatedRows(Blockers of) {
        List<BlockerRow> rows = ranked(of).stream()
                .flatMap(blocker ->
                        isOpen(blocker) ? BlockerRow.treeOf(blocker).stream() : Stream.of(BlockerRow.of(blocker)))
                .toList();
        return LiveRow.updated(shown, rows, BlockerRow::identity);
    }
}
