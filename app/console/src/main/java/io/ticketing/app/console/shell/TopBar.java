package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.pages.connect.ProfileColours;
import io.ticketing.app.console.pages.recordings.HistoryControls;
import io.ticketing.app.console.pages.recordings.ReplayBar;
import io.ticketing.app.console.shell.help.HelpDialog;
import io.ticketing.app.console.status.ConnectionBar;
import io.ticketing.app.console.status.GraceBanner;
import io.ticketing.app.console.status.OtherServerBanner;
import io.ticketing.app.console.status.RelayBanner;
import io.ticketing.app.console.views.cluster.nodes.DivergenceBanner;
import io.ticketing.app.console.views.contention.waits.WaitBadge;
import io.ticketing.app.console.views.findings.FailureBanner;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Grace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** The area above every view, which shows the connected server and any warnings. Use it only on the JavaFX thread. */
final class TopBar extends VBox {
    private final Texts texts = Texts.forPackageOf(TopBar.class);
    private final Optional<ReplayBar> replay;
    private final WaitBadge waits;
    private final ConnectionBar bar;
    private final Optional<HistoryControls> historyControls;
    private final DivergenceBanner banner;
    private final RelayBanner relay = new RelayBanner();
    private final GraceBanner grace = new GraceBanner();
    private final OtherServerBanner otherServer;
    private final FailureBanner failures = new FailureBanner();
    private final Views views;

    /**
     * Creates the bar.
     *
     * @param bell the badge that opens the list of findings
     */
    TopBar(ConsoleServices services, Views views, Node bell, Supplier<Place> place) {
        this.replay = services.recordings() instanceof WindowMode.ReplayMode mode
                ? Optional.of(new ReplayBar(
                        mode.model(),
                        mode.history(),
                        services.source(),
                        services.names(),
                        () -> place.get().subject()))
                : Optional.empty();
        this.views = views;
        this.waits = new WaitBadge(services.source(), () -> views.open("blockers"));

        this.historyControls = services.recordings()
                .history()
                .map(model -> new HistoryControls(
                        model,
                        () -> place.get().linkedAt(services.recordings().wall().instant(), services.isReplay())));
        List<Node> tools = new ArrayList<>();
        historyControls.ifPresent(tools::add);
        this.banner = new DivergenceBanner(
                () -> views.open("nodes"), () -> services.intents().accept(new Intent.AcknowledgeDivergences()));
        this.otherServer = new OtherServerBanner(services.intents());
        tools.add(Buttons.icon(
                "help",
                texts.text("help"),
                MaterialDesignH.HELP_CIRCLE_OUTLINE,
                () -> HelpDialog.show(
                        getScene().getWindow(), views.openId(), texts.text("feature." + views.openId()))));
        this.bar = new ConnectionBar(
                services.isReplay() ? new Label() : new ServerMenu(services, views),
                List.of(waits.button(), bell),
                tools);
        bar.setReplay(services.isReplay());
        replay.ifPresent(getChildren()::add);
        getChildren().addAll(bar, otherServer, relay, grace, banner, failures);
    }

    /** Returns the playback controls, which exist only for a recording. */
    Optional<ReplayBar> replay() {
        return replay;
    }

    Node bar() {
        return bar;
    }

    /** Gives the bar the color of the saved server. */
    void paint(Optional<Profile> profile) {
        bar.paint(ProfileColours.styleOf(profile));
    }

    void accept(ConsoleState state) {
        bar.showMarks(state.target(), state.safeguards());
        relay.accept(state);
        if (replay.isEmpty()) {
            otherServer.accept(state);
        }
        banner.accept(state);
    }

    /**
     * Updates the bar.
     *
     * @param overview what the Overview shows; the bar takes its signs from there, so that the two never disagree
     */
    void tick(ConsoleState state, OverviewSnapshot overview, long nowNanos) {
        replay.ifPresent(ReplayBar::tick);
        historyControls.ifPresent(HistoryControls::tick);
        boolean isOnOverview = views.isOpen(Views.OVERVIEW);
        bar.show(state, overview.isServiceDown(), !overview.list().open().isEmpty(), isOnOverview, nowNanos);

        waits.tick();
        boolean isListed =
                isOnOverview && overview.diagnosis().active().stream().anyMatch(finding -> finding.is(Variant.GRACE));
        grace.show(Grace.of(state.nodes()).filter(_ -> !isListed), nowNanos);
        // The Overview's headline says the same.
        failures.show(isOnOverview ? InsightSnapshot.NONE : overview.insight(), overview.formatter());
    }
}
