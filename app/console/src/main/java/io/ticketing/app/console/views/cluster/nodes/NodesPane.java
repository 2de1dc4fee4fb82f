package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ReplicaState;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows each node's statistics and health, the leader changes, and the keys of the selected node. */
public final class NodesPane extends VBox implements View {
    /** The leader changes move below the nodes' health if they would get less width than this beside it. */
    private static final double CHANGES_EMS = 31;

    private final NodesViewModel model;
    private final NodeColumns columns = new NodeColumns();
    private final NodesTable table;

    private final ReplicaPane replica;
    private final HealthGrid health = new HealthGrid("nodes-health");
    private final BorderPane details = new BorderPane();
    private final Supplier<ClockMapping> now;

    public NodesPane(NodesViewModel model, Supplier<ClockMapping> now) {
        Texts texts = Texts.forPackageOf(NodesPane.class);
        this.model = model;
        this.now = now;
        this.table = new NodesTable(model, columns, () -> now.get().nowNanos());

        this.replica = new ReplicaPane(model);
        table.setAccessibleText(texts.text("title"));
        details.setCenter(new LeaderChangesPane(model));
        details.getStyleClass().add("node-details");
        setVgrow(details, Priority.ALWAYS);
        getChildren().addAll(table, replica, details);
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> moment) {
        return List.of(
                new Exportable.Table("nodes", () -> columns.sheet(LiveRow.values(model.lines()), moment.get())),
                new Exportable.Table(
                        "leader-changes", () -> new LeaderChangeColumns().sheet(model.changes(), moment.get())),
                new Exportable.Table(
                        "replica",
                        () -> new ReplicaColumns()
                                .sheet(model.replica().map(ReplicaState::rows).orElse(List.of()), moment.get())));
    }

    @Override
    public void tick(long nowNanos) {
        table.render(nowNanos);

        replica.tick(nowNanos);
        health.show(model.health(), getWidth(), now.get());
        placeHealth();
    }

    private void placeHealth() {
        boolean isBeside = health.leavesRoom(getWidth(), CHANGES_EMS);
        if ((isBeside ? details.getLeft() : details.getTop()) == null) {
            details.getChildren().remove(health);
            (isBeside ? details.leftProperty() : details.topProperty()).set(health);
        }
    }
}
