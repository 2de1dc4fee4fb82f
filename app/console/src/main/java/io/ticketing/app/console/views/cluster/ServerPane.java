package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.views.cluster.nodes.HealthGrid;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows a single server: its health, addresses, connections and activity. */
final class ServerPane extends VBox {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private final Texts texts = Texts.forPackageOf(ServerPane.class);
    private final StatusLine status = new StatusLine("server-status");
    private final FactsCard server =
            new FactsCard("server-facts", texts.text("card.server"), HPos.LEFT, Labels.CUT_AT_END);
    private final FactsCard addresses =
            new FactsCard("server-addresses", texts.text("card.addresses"), HPos.LEFT, "address", Labels.CUT_IN_MIDDLE);
    private final HealthLine verdict = new HealthLine("server-verdict");
    private final HealthGrid health = new HealthGrid("server-health");
    private final FactsCard activity = new FactsCard("server-activity", texts.text("card.activity"), HPos.RIGHT);
    private final FactsCard connections =
            new FactsCard("server-connections", texts.text("card.connections"), HPos.RIGHT);
    private final FactsCard totals = new FactsCard("server-totals", texts.text("card.totals"), HPos.RIGHT);
    private @Nullable NodeState shown;

    ServerPane() {
        setId("server");
        getStyleClass().add("server-pane");
        getChildren()
                .addAll(
                        new VBox(4, status, verdict),
                        new Card(health),
                        row(server, addresses),
                        row(activity, connections, totals));
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    private static Node row(Node... cards) {
        GridPane row = new GridPane();
        row.getStyleClass().add("card-row");
        row.addRow(0, cards);
        for (Node _ : cards) {
            ColumnConstraints equal = new ColumnConstraints();
            equal.setPercentWidth(100.0 / cards.length);
            row.getColumnConstraints().add(equal);
        }
        return row;
    }

    void show(NodeState node, ClockMapping now) {
        List<ReportedHealth> only = ReportedHealth.of(List.of(node));
        health.show(only, getWidth(), now);
        if (node.equals(shown)) {
            return;
        }
        shown = node;
        showStatus(node, now);
        verdict.setVisible(only.getFirst().isCurrent());
        verdict.show(only, node.isReachable());
        ServerSummary summary = new ServerSummary(node);
        server.show(summary.server());
        addresses.show(summary.addresses());
        activity.show(summary.activity());
        connections.show(summary.connections());
        totals.show(summary.totals());
    }

    private void showStatus(NodeState node, ClockMapping now) {
        pseudoClassStateChanged(STALE, !node.isLive());
        if (node.isLive()) {
            status.show(StatusLine.Health.GOOD, texts.text("single"));
        } else if (node.hasStatistics()) {
            String time = Formats.clockTime(now.wallMillisAt(node.facts().statisticsNanos()));
            status.show(StatusLine.Health.WARNING, texts.text("single.stale", time));
        } else {
            status.show(StatusLine.Health.WARNING, texts.text("empty.unseen.title"));
        }
    }
}
