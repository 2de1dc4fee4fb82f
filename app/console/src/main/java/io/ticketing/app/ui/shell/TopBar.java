package io.ticketing.app.ui.shell;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.ui.connect.ProfileColours;
import io.ticketing.app.ui.help.HelpDialog;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.nodes.DivergenceBanner;
import io.ticketing.app.ui.recordings.PastControls;
import io.ticketing.app.ui.recordings.ReplayBar;
import io.ticketing.app.ui.status.ConnectionBar;
import io.ticketing.app.ui.waitgraph.WaitBadge;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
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
    private final Texts texts = Texts.beside(TopBar.class);
    private final Optional<ReplayBar> replay;
    private final WaitBadge waits;
    private final ConnectionBar bar;
    private final Optional<PastControls> goingBack;
    private final SafeguardsBanner safeguards = new SafeguardsBanner();
    private final DivergenceBanner banner;

    /**
     * Creates the bar.
     *
     * @param bell the badge that opens the findings
     */
    TopBar(ConsoleServices services, Views views, Node bell, Supplier<Optional<Key>> selected) {
        this.replay = services.recordings() instanceof RecordingsPart.OfPast past
                ? Optional.of(new ReplayBar(past.model(), past.past(), services.insights()))
                : Optional.empty();
        this.waits = new WaitBadge(services.insights(), () -> views.open("waitgraph"));

        this.goingBack = services.recordings()
                .past()
                .map(model -> new PastControls(model, services.recordings().wall(), selected));
        List<Node> tools = new ArrayList<>();
        goingBack.ifPresent(tools::add);
        this.banner = new DivergenceBanner(
                () -> views.open("nodes"), () -> services.intents().accept(new Intent.AcknowledgeDivergences()));
        tools.add(Buttons.icon(
                "help",
                texts.text("help"),
                MaterialDesignH.HELP_CIRCLE_OUTLINE,
                () -> HelpDialog.show(
                        getScene().getWindow(),
                        FormerViews.successorOf(views.openId()).orElse(views.openId()))));
        this.bar = new ConnectionBar(
                services.isPast() ? new Label() : new ServerMenu(services, views),
                List.of(bell, waits.button()),
                tools);
        bar.setPast(services.isPast());
        replay.ifPresent(getChildren()::add);
        getChildren().addAll(bar, safeguards, banner);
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
        safeguards.show(state);
        banner.accept(state);
    }

    void tick(ConsoleState state, long nowNanos) {
        replay.ifPresent(ReplayBar::tick);
        goingBack.ifPresent(PastControls::tick);
        bar.show(state, nowNanos);
        waits.tick();
    }
}
