package io.ticketing.app.ui.nodes;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ReplicaState;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Which node leads, and how far are the others? The nodes, the changes of leader, and a follower's replica. */
public final class NodesView extends StackPane implements View {
    private final Texts texts = Texts.beside(NodesView.class);
    private final NodesViewModel model;
    private final NodeColumns columns = new NodeColumns();
    private final NodesTable table;
    private final LeaderChangesList changes;
    private final ReplicaPane replica;
    private final BorderPane content = new BorderPane();
    private final EmptyView nothing;

    /**
     * The view.
     *
     * @param connect what the button of the empty view does
     */
    public NodesView(NodesViewModel model, LongSupplier nanoTime, Runnable connect) {
        this.model = model;
        this.table = new NodesTable(model, columns, nanoTime);
        this.changes = new LeaderChangesList(model, texts);
        this.replica = new ReplicaPane(model);
        this.nothing = new EmptyView(MaterialDesignS.SERVER_NETWORK, texts, "empty.none");
        nothing.offer(texts.text("empty.button"), connect);
        getStyleClass().add("nodes-view");
        HBox bar = Panes.bar(Labels.title(texts.text("title")));
        SplitPane below = new SplitPane(changes, replica);
        below.setDividerPositions(0.42);
        content.setTop(new VBox(bar, table));
        content.setCenter(below);
        content.setVisible(false);
        getChildren().addAll(nothing, content);
        explainEmptiness();
    }

    private void explainEmptiness() {
        nothing.say(model.isConnected() ? "empty.single" : "empty.none");
    }

    @Override
    public List<Exportable> exports(Supplier<Instants> now) {
        return List.of(
                new Exportable.Table("nodes", () -> columns.sheet(LiveRow.values(model.lines()), now.get())),
                new Exportable.Table(
                        "leader-changes", () -> new LeaderChangeColumns().sheet(model.changes(), now.get())),
                new Exportable.Table("replica", () -> new ReplicaColumns()
                        .sheet(model.replica().map(ReplicaState::rows).orElse(List.of()), now.get())));
    }

    @Override
    public void accept(Frame frame) {
        model.accept(frame);
        content.setVisible(model.isCluster());
        nothing.setVisible(!model.isCluster());
        explainEmptiness();
    }

    @Override
    public void tick(long nowNanos) {
        table.render(nowNanos);
        changes.tick(nowNanos);
        replica.tick(nowNanos);
    }
}
