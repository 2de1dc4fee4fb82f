package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.FocusTooltip;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.Link;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * The bar at the top of the window. It shows the server's name and marks, the health of the connection to it, and the
 * alert badges.
 */
public final class ConnectionBar extends VBox {
    /**
     * A bar with less room than this beside its chips has an extra line for them and the badges. It does not depend on
     * the badges, so that a new finding does not move the rows under the pointer.
     */
    private static final double MIN_WIDE_EMS = 66;

    private static final PseudoClass DOWN = PseudoClass.getPseudoClass("down");

    private final Texts texts = Texts.forPackageOf(ConnectionBar.class);
    private final LinkFormatter formatter = new LinkFormatter();
    private final SteadyLink steady = new SteadyLink();
    private final FontIcon sign = Icons.of(MaterialDesignC.CIRCLE_OUTLINE, "link-sign");
    private final Region stripe = new Region();
    private final Labeled who;
    private final Label link = Labels.of("", "link-words", Labels.CUT_AT_END);
    private final Tooltip wholeLink = FocusTooltip.install(link);
    private final Chip production = new Chip("safeguards-production", "production", MaterialDesignS.SHIELD_OUTLINE);
    private final Chip readOnly = new Chip("safeguards-readonly", "readonly", MaterialDesignE.EYE_OUTLINE);
    private final Chip insecure = new Chip("insecure-mark", "insecure", MaterialDesignA.ALERT);
    private final Chip tunnel = new Chip("tunnel-mark", "tunnel", MaterialDesignT.TUNNEL_OUTLINE);
    private final List<Node> chips = List.of(production, readOnly, insecure, tunnel);
    private final List<Node> badges;

    private final HBox chipRow = Panes.row(4);
    private final HBox badgeRow = Panes.row(4);
    private final FlowPane extraLine = new FlowPane();
    private String signClass = "";
    private Tunnel shownTunnel = Tunnel.NONE;
    private boolean isReplay;

    /**
     * Creates an empty bar.
     *
     * @param who the control that displays the server's name
     * @param badges the alert badges
     * @param tools the controls at the end of the bar
     */
    public ConnectionBar(Labeled who, List<Node> badges, List<Node> tools) {
        this.who = who;
        this.badges = List.copyOf(badges);
        who.getStyleClass().addAll("who", Labels.CUT_IN_MIDDLE);
        who.setMnemonicParsing(false);
        who.setMinWidth(0);
        getStyleClass().add("connection-bar");
        setMinWidth(0);
        link.visibleProperty().bind(link.textProperty().isNotEmpty());
        wholeLink.textProperty().bind(link.textProperty());
        extraLine.getStyleClass().add("bar-extra-line");
        Stream.of(stripe, link, extraLine)
                .forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        stripe.setVisible(false);
        VBox server = Panes.column("bar-server", 0, Panes.row(4, who, chipRow), link);
        HBox first = Panes.row(8, stripe, sign, server, Panes.spacer(), badgeRow);
        first.getChildren().addAll(tools);
        getChildren().addAll(first, extraLine);
        Retranslation.onLanguageChange(this, this::showTunnel);
        arrange(false);
    }

    private void arrange(boolean isNarrow) {
        extraLine.setVisible(isNarrow);
        if (isNarrow) {
            extraLine.getChildren().addAll(chips);
            extraLine.getChildren().addAll(badges);
        } else {
            chipRow.getChildren().addAll(chips);
            badgeRow.getChildren().addAll(badges);
        }
    }

    /** Sets the style class of the stripe at the start of the bar, which shows a saved server's color. */
    public void paint(String styleClass) {
        if (!stripe.getStyleClass().contains(styleClass)) {
            stripe.getStyleClass().setAll("profile-stripe", styleClass);
        }
        stripe.setVisible(!styleClass.endsWith("none"));
    }

    /** Sets whether the window shows a recording, in which case the connection is not described as live. */
    public void setReplay(boolean past) {
        isReplay = past;
    }

    /**
     * Shows the state at the given time.
     *
     * @param isServiceDown whether the diagnosis has found that no client is served
     * @param hasIncident whether an incident is open, so that a good connection is no reason for a green tick
     * @param isExplained whether the open view says why the service is down
     */
    public void show(
            ConsoleState state, boolean isServiceDown, boolean hasIncident, boolean isExplained, long nowNanos) {
        boolean isNarrow = state.target().isPresent()
                && getWidth() > 0
                && getWidth() - chipsWidth() < MIN_WIDE_EMS * link.getFont().getSize();
        if (isNarrow != extraLine.isVisible()) {
            arrange(isNarrow);
        }
        who.setText(formatter.server(state));
        Link shown = steady.follow(state);
        if (isServiceDown && isExplained && !shown.isLive()) {
            link.setText(texts.text("link.stale"));
        } else {
            link.setText(
                    shown instanceof Link.Lost lost
                            ? formatter.loss(lost)
                            : formatter.status(state, isReplay, nowNanos));
        }
        boolean isTroubled = hasIncident
                || CommitStall.of(state.nodes()).isPresent()
                || Grace.of(state.nodes()).isPresent();
        showSign(shown, shown.isLive() && state.nodes().missing() > 0, shown.isLive() && isTroubled);
        pseudoClassStateChanged(DOWN, isServiceDown);
    }

    private double chipsWidth() {
        return chips.stream()
                .filter(Node::isVisible)
                .mapToDouble(chip -> chip.prefWidth(-1))
                .sum();
    }

    /** Shows the chips of the given server. */
    public void showMarks(Optional<Target> target, Safeguards safeguards) {
        production.setVisible(safeguards.production());
        readOnly.setVisible(safeguards.readOnly());
        insecure.setVisible(target.filter(Target::isInsecure).isPresent());
        shownTunnel = target.map(Target::tunnel).orElse(Tunnel.NONE);
        showTunnel();
    }

    private void showTunnel() {
        tunnel.setVisible(!(shownTunnel instanceof Tunnel.None));
        if (tunnel.isVisible()) {
            tunnel.setHint(texts.text("chip.tunnel.through", shownTunnel.description()));
        }
    }

    /** Shows a different icon for each connection status, so that color is not the only cue. */
    private void showSign(Link now, boolean lacksNodes, boolean isTroubled) {
        String name = lacksNodes
                ? "link-weakened"
                : isTroubled
                        ? "link-troubled"
                        : "link-" + now.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        if (name.equals(signClass)) {
            return;
        }
        getStyleClass().remove(signClass);
        getStyleClass().add(name);
        signClass = name;
        sign.setIconCode(
                switch (now) {
                    case Link.Live _ -> lacksNodes || isTroubled ? MaterialDesignA.ALERT : MaterialDesignC.CHECK_CIRCLE;
                    case Link.None _, Link.Connecting _, Link.Reading _ -> MaterialDesignC.CIRCLE_OUTLINE;
                    case Link.Silent _, Link.NoLeader _ -> MaterialDesignA.ALERT;
                    case Link.Lost _ -> MaterialDesignL.LAN_DISCONNECT;
                    case Link.Refused _ -> MaterialDesignC.CLOSE_CIRCLE;
                });
    }
}
