package io.ticketing.app.ui.status;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/**
 * The bar at the top of the window, which shows the server, the health of the connection to it and the age of the data.
 */
public final class ConnectionBar extends VBox {
    /**
     * A bar narrower than this always has two lines, whatever its content, so that a new alarm does not move the rows
     * under the pointer.
     */
    private static final double ONE_LINE_EMS = 70;

    private final Texts texts = Texts.forPackageOf(ConnectionBar.class);
    private final LinkFormatter formatter = new LinkFormatter();
    private final FontIcon sign = Icons.of(MaterialDesignC.CIRCLE_OUTLINE, "link-sign");
    private final Region stripe = new Region();
    private final Labeled who;
    private final Label link = Labels.of("", "link-words");
    private final Label insecure = new Label(texts.text("insecure"), Icons.of(MaterialDesignA.ALERT));
    private final StatisticsLabel statistics = new StatisticsLabel();
    private final HBox status = Panes.row(10, insecure);
    private final HBox besideName = new HBox(status);
    private final HBox belowName = new HBox();
    private boolean isReplay;

    /**
     * Creates an empty bar.
     *
     * @param who the control that displays the server's name
     * @param badges the alert badges, shown next to or below the name
     * @param tools the controls at the end of the bar
     */
    public ConnectionBar(Labeled who, List<Node> badges, List<Node> tools) {
        this.who = who;
        who.getStyleClass().add("who");
        who.setMnemonicParsing(false);
        who.setMinWidth(0);
        getStyleClass().add("connection-bar");
        setMinWidth(0);
        Ems.minWidth(link, 30);
        stripe.managedProperty().bind(stripe.visibleProperty());
        stripe.setVisible(false);
        insecure.setId("insecure-mark");
        insecure.getStyleClass().add("insecure-mark");

        insecure.managedProperty().bind(insecure.visibleProperty());
        insecure.setVisible(false);
        status.getStyleClass().add("bar-status");
        status.getChildren().addAll(badges);
        status.getChildren().addAll(link, statistics);
        HBox.setHgrow(status, Priority.ALWAYS);
        besideName.setPrefWidth(0);
        HBox.setHgrow(besideName, Priority.ALWAYS);
        HBox first = Panes.row(10, stripe, sign, who, besideName);
        first.getChildren().addAll(tools);
        getChildren().addAll(first, belowName);
    }

    private void arrange(boolean hasServer) {
        boolean isNarrow = hasServer
                && getWidth() > 0
                && getWidth() < ONE_LINE_EMS * link.getFont().getSize();
        HBox place = isNarrow ? belowName : besideName;
        if (place.getChildren().isEmpty()) {
            place.getChildren().add(status);
        }
        insecure.setMinWidth(isNarrow ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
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

    /** Shows the state at the given time. */
    public void show(ConsoleState state, long nowNanos) {
        arrange(state.target().isPresent());
        who.setText(formatter.server(state));
        insecure.setVisible(state.target().filter(Target::isInsecure).isPresent());
        link.setText(state.target().isEmpty() ? "" : linkText(state, nowNanos));
        showSign(state.link());
        statistics.show(state.facts().asOfNanos() == 0 ? List.of() : statisticsOf(state, nowNanos));
    }

    private String linkText(ConsoleState state, long nowNanos) {
        return isReplay && state.link().isLive() ? texts.text("link.past") : formatter.link(state, nowNanos);
    }

    private List<String> statisticsOf(ConsoleState state, long nowNanos) {
        return List.of(
                texts.text("keys", Formats.count(state.facts().keysInAll())),
                state.link().isLive()
                        ? texts.text(
                                "waiters", Formats.count(state.facts().figures().getWaiters()))
                        : texts.text("waiters.unknown"),
                texts.text("changes", Formats.count(Math.round(state.facts().changesPerSecond()))),
                texts.text("age", age(state, nowNanos)));
    }

    static String age(ConsoleState state, long nowNanos) {
        // A former leader keeps sending its statistics, but no longer knows what happens to the keys.
        long asOfNanos = state.facts().asOfNanos();
        return Formats.duration(nowNanos
                - (state.link() instanceof Link.NoLeader none ? Math.min(none.sinceNanos(), asOfNanos) : asOfNanos));
    }

    /** Shows a different icon for each connection status, so that color is not the only cue. */
    private void showSign(Link now) {
        sign.setIconCode(
                switch (now) {
                    case Link.Live _ -> MaterialDesignC.CHECK_CIRCLE;
                    case Link.None _, Link.Connecting _, Link.Reading _ -> MaterialDesignC.CIRCLE_OUTLINE;
                    case Link.Silent _, Link.NoLeader _ -> MaterialDesignA.ALERT;
                    case Link.Lost _ -> MaterialDesignL.LAN_DISCONNECT;
                    case Link.Refused _ -> MaterialDesignC.CLOSE_CIRCLE;
                });
        String name = now.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        sign.getStyleClass().setAll("ikonli-font-icon", "link-sign", "link-" + name);
    }
}
