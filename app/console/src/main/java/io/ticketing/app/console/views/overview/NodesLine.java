package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Lists the nodes that need a look. The top bar tells of the others. Each entry is a link to its node. */
final class NodesLine extends FlowPane {
    private final Texts texts = Texts.forPackageOf(NodesLine.class);
    private final OverviewRoutes routes;
    private List<Entry> shown = List.of();

    private record Entry(HostPort client, String label, boolean awaitsLogin) {}

    NodesLine(OverviewRoutes routes) {
        this.routes = routes;
        getStyleClass().add("nodes-line");
    }

    /** Returns the width of all entries in one line, so that they wrap only if the window is too narrow. */
    @Override
    protected double computePrefWidth(double height) {
        return getChildren().stream()
                .mapToDouble(link -> Math.ceil(link.prefWidth(-1) + getHgap()))
                .sum();
    }

    void show(OverviewSnapshot snapshot) {
        List<Entry> next = snapshot.state().nodes().all().stream()
                .filter(node -> needsLook(node, snapshot))
                .map(node -> entry(node, snapshot))
                .toList();
        if (!next.equals(shown)) {
            shown = next;
            getChildren().setAll(next.stream().map(this::link).toList());
        }
    }

    private static boolean needsLook(NodeState node, OverviewSnapshot snapshot) {
        return !node.isReachable()
                || trouble(node, snapshot.state().nodes()).isPresent()
                || !snapshot.faults().of(node.slot()).isEmpty();
    }

    private Entry entry(NodeState node, OverviewSnapshot snapshot) {
        Nodes nodes = snapshot.state().nodes();
        String label = texts.text("node." + role(node, nodes), name(node, snapshot.state()));
        Optional<String> trouble = trouble(node, nodes);
        return new Entry(
                node.endpoint().client(),
                trouble.map(name -> texts.text(name, label)).orElse(label),
                nodes.awaitsLogin(node));
    }

    /** Returns the name of the string that says why a node needs a look, although it answers. */
    static Optional<String> trouble(NodeState node, Nodes nodes) {
        NodeDisk disk = new NodeDisk(node);
        if (!node.isLive()) {
            return Optional.empty();
        }
        if (disk.fails() || disk.hangs()) {
            return Optional.of(disk.fails() ? "node.disk.fails" : "node.disk.hangs");
        }
        if (CommitStall.of(nodes)
                .filter(stall -> stall.server().id().equals(node.id()))
                .isPresent()) {
            return Optional.of("node.stalled");
        }
        return disk.isSlow() ? Optional.of("node.disk.slow") : Optional.empty();
    }

    /**
     * Returns the node's name. A single server is named by the client address that the user connected to, because the
     * server's stored history contains only its observer port.
     */
    private static String name(NodeState node, ConsoleState state) {
        return state.target()
                .filter(_ -> state.nodes().all().size() == 1 && !state.nodes().isCluster())
                .map(Target::clientText)
                .orElse(node.name());
    }

    private static String role(NodeState node, Nodes nodes) {
        if (!node.isReachable()) {
            return nodes.awaitsLogin(node) ? "login" : "unseen";
        }
        if (!nodes.isCluster() || nodes.leader().isEmpty()) {
            return "answers";
        }
        return nodes.leader().get().id().equals(node.id()) ? "leads" : "follows";
    }

    private Node link(Entry entry) {
        Hyperlink link = new Hyperlink(entry.label(), icon(entry));
        link.setOnAction(_ -> routes.node().accept(entry.client()));
        return link;
    }

    private static Node icon(Entry entry) {
        return entry.awaitsLogin()
                ? Icons.of(MaterialDesignC.CIRCLE_OUTLINE)
                : Icons.of(MaterialDesignA.ALERT, "mark-alarm");
    }
}
