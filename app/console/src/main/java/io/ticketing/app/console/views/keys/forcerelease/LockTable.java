package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.clients.HolderState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows several locks with a row for each. After the release, each row shows its outcome. */
final class LockTable implements LockDisplay {
    private static final double WIDTH = 1_000;
    private static final double ROW_HEIGHT = 24;
    private static final int MAX_ROWS_IN_SIGHT = 8;

    /** The header, and the room that the table gives up for notes that appear later. */
    private static final double EXTRA_ROWS = 3;

    private final Texts texts = Texts.forPackageOf(LockTable.class);
    private final ReleaseContext context;
    private final BatchOutcome outcome;
    private final LiveTable<Integer> table;
    private final VBox column;
    private ReleaseList list;
    private boolean isLive;
    private boolean isSortedByOutcome;

    LockTable(ReleaseList opened, BatchOutcome outcome, ReleaseContext context) {
        this.list = opened;
        this.outcome = outcome;
        this.context = context;
        // Locks whose holders may be alive come first, where the operator cannot miss them.
        List<Integer> byRisk =
                sorted(Comparator.comparing(place -> opened.holderStateAt(place).orElse(HolderState.GONE)));
        this.table = new LiveTable<>(
                "force-locks",
                new ReleaseListColumns(
                        context.lookup(), context.keys().state().nodes().isRelay()),
                FXCollections.observableArrayList(byRisk),
                this::line,
                context.keys()::nowNanos);
        table.getStyleClass().add("keys-table");
        table.setAccessibleText(texts.text("list.table"));
        Ems.prefHeight(table, ROW_HEIGHT * (Math.min(byRisk.size(), MAX_ROWS_IN_SIGHT) + EXTRA_ROWS));
        Ems.minHeight(table, ROW_HEIGHT * 2.5);
        VBox.setVgrow(table, Priority.ALWAYS);
        ContactPane contact = ContactPane.inDialog(context.lookup());
        if (opened.clients() == 1) {
            contact.show(opened.first().lock().holder(), opened.first().lock().key());
        }
        this.column = Panes.column("steady-facts", 0, contact, table);
    }

    private List<Integer> sorted(Comparator<Integer> order) {
        return IntStream.range(0, list.rows().size()).boxed().sorted(order).toList();
    }

    private ReleaseListColumns.Line line(int place) {
        return new ReleaseListColumns.Line(
                list.rows().get(place), list.holderStateAt(place), isLive, outcome.at(place));
    }

    @Override
    public Node node() {
        return column;
    }

    @Override
    public double width() {
        return WIDTH;
    }

    @Override
    public void show(ReleaseList current, Standing standing) {
        list = current;
        isLive = standing.isLive();
        if (outcome.isFinished() && !isSortedByOutcome) {
            isSortedByOutcome = true;
            // The locks that were not released need the operator's attention.
            table.getItems().setAll(sorted(Comparator.comparing(outcome::isReleased)));
            table.scrollTo(0);
        }
        table.render(context.keys().nowNanos());
    }
}
