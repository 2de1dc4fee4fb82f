package io.ticketing.app.ui.connect;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.ui.connect.ConnectViewModel.Prompt;
import io.ticketing.app.ui.kit.Card;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.ui.status.LinkFormatter;
import io.ticketing.app.words.Texts;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** Lets the user choose a saved server or type an address, and shows the status of the connection. */
public final class ConnectView extends ScrollPane implements View {
    private final Texts texts = Texts.forPackageOf(ConnectView.class);
    private final LinkFormatter formatter = new LinkFormatter();
    private final ConnectViewModel model;
    private final Consumer<Intent> intents;
    private final ServerFields fields;

    private final Button disconnect = new Button(texts.text("disconnect"));
    private final Button tryNow = new Button(texts.text("try.now"));
    private final Label link = Labels.wrapped("");
    private final Label client = Labels.paragraph("", "hint");
    private ConsoleState state = ConsoleState.EMPTY;

    /**
     * Creates the view.
     *
     * @param intents receives the user's requests to connect and disconnect
     * @param worker reads and writes files
     * @param fx runs tasks on the JavaFX thread
     */
    public ConnectView(ConnectViewModel model, Consumer<Intent> intents, Executor worker, Executor fx) {
        this.model = model;
        this.intents = intents;
        this.fields = new ServerFields(texts, model);

        getStyleClass().add("connect-view");
        setFitToWidth(true);
        Label title = Labels.of(texts.text("title"), "view-title");
        SavedServers saved = new SavedServers(texts, model, this::show, this::open);
        VBox left = new VBox(12, saved, new ProfileFilesPane(texts, model, worker, fx));
        Ems.prefWidth(left, 330);
        Ems.minWidth(left, 240);
        VBox right = new VBox(12, new PromptPane(texts, model), form(), linkCard());
        HBox.setHgrow(right, Priority.ALWAYS);
        VBox content = Panes.column("form-pane", 12, title, new HBox(12, left, right));
        setContent(content);
        disconnect.setDisable(true);
        tryNow.setDisable(true);
        model.promptProperty().addListener((_, _, now) -> {
            if (now instanceof Prompt.TokensWanted wanted) {
                askForTokensOf(wanted.server());
            } else if (now instanceof Prompt.NotFound notFound) {
                askForTokensOf(notFound.server());
            }
        });
    }

    /**
     * Shows the server in the form and focuses its access token fields. The form may be showing another server, because
     * a {@code ticketing://} URL or a command can also start a connection.
     */
    private void askForTokensOf(Profile server) {
        show(server);
        fields.askForTokens();
    }

    /** Cancels any connection attempt in progress and submits the user's command. */
    private void submit(Intent intent) {
        model.cancel();
        intents.accept(intent);
    }

    private Node form() {
        Button connect = new Button(texts.text("connect"), Icons.of(MaterialDesignL.LAN_CONNECT));
        connect.setId("connect-button");
        connect.setDefaultButton(true);
        connect.setOnAction(_ -> fields.profile().ifPresent(model::connectToShown));
        Button save = new Button(texts.text("save"));
        save.setId("connect-save");
        save.setOnAction(_ -> fields.profile()
                .ifPresent(profile -> model.save(profile, model.typedTokens().take())));
        connect.disableProperty().bind(fields.completeProperty().not());
        save.disableProperty().bind(fields.completeProperty().not());
        disconnect.setOnAction(_ -> submit(new Intent.Disconnect()));
        return new Card(fields, new FlowPane(8, 6, connect, save, disconnect));
    }

    private void show(Profile saved) {
        model.edit(saved);
        fields.show(saved);
    }

    private void open(Profile saved) {
        show(saved);
        model.connect(saved, Tokens.NONE);
    }

    private Node linkCard() {
        link.setId("link-words");
        tryNow.setOnAction(_ -> state.target().ifPresent(target -> submit(new Intent.Connect(target))));
        return new Card(Labels.title(texts.text("link.title")), link, client, tryNow);
    }

    /** Shows the status of the connection. */
    @Override
    public void accept(Frame frame) {
        state = frame.state();
        boolean connected = state.target().isPresent();
        disconnect.setDisable(!connected);
        tryNow.setDisable(!(state.link() instanceof Link.Lost || state.link() instanceof Link.Refused) || !connected);
        client.setText(connected ? formatter.client(state.client()) : "");
    }

    /** Updates the countdown to the next connection attempt. */
    @Override
    public void tick(long nowNanos) {
        link.setText(formatter.link(state, nowNanos));
    }
}
