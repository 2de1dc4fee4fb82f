package io.ticketing.app.ui.start;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.ui.connect.ConnectViewModel;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Card;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.Comparator;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * The start page, which explains what a lock is and offers the demo, a connection and the tour. Use it only on the
 * JavaFX thread.
 */
public final class StartView extends ScrollPane implements View {
    private static final int RECENT_SERVERS = 4;

    private final Texts texts = Texts.forPackageOf(StartView.class);

    /** Creates the page with the actions of its three buttons. It also links to the most recently used servers. */
    public StartView(ConnectViewModel servers, Runnable startDemo, Runnable openConnect, Runnable beginTour) {
        VBox connect = offer("connect", MaterialDesignL.LAN_CONNECT, openConnect);
        connect.getChildren().add(recent(servers));
        FlowPane offers = new FlowPane(
                offer("demo", MaterialDesignP.PLAY, startDemo),
                connect,
                offer("tour", MaterialDesignM.MAP_MARKER_PATH, beginTour));
        offers.lookup("#start-demo").getStyleClass().add("accent");
        offers.getStyleClass().add("start-offers");
        setContent(Panes.column(
                "start-page", 0, Labels.paragraph(texts.text("title"), "start-title"), new LockPicture(), offers));
        setFitToWidth(true);
        setFitToHeight(true);
    }

    private VBox offer(String name, Ikon icon, Runnable action) {
        Button button = Buttons.of("start-" + name, texts.text(name + ".title"), icon, action);
        button.setMaxWidth(Double.MAX_VALUE);

        return new Card(button, Labels.paragraph(texts.text(name + ".text"), "muted"));
    }

    private static Node recent(ConnectViewModel servers) {
        VBox links = new VBox(4);
        servers.profilesProperty().subscribe(saved -> links.getChildren()
                .setAll(saved.all().stream()
                        .sorted(Comparator.comparing(Profile::used, Comparator.nullsLast(Comparator.reverseOrder())))
                        .limit(RECENT_SERVERS)
                        .map(profile -> link(profile, servers))
                        .toList()));
        return links;
    }

    private static Node link(Profile profile, ConnectViewModel servers) {
        Hyperlink link = new Hyperlink(profile.name());
        link.setMnemonicParsing(false);
        link.setOnAction(_ -> servers.open(profile));
        return link;
    }
}
