package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Focus;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.pages.connect.ConnectViewModel.Prompt;
import io.ticketing.app.console.status.LinkFormatter;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.LinkTarget;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** The form for one server, with the status of the connection. The start page lists the saved servers. */
public final class ConnectView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(ConnectView.class);
    private final LinkFormatter formatter = new LinkFormatter();
    private final ConnectViewModel model;
    private final Consumer<Intent> intents;
    private final ServerFields fields;

    private final Label saved = Labels.note("connect-saved", "status-good");
    private final Button tryNow = new Button(texts.text("try.now"));
    private final Label server = Labels.paragraph("");
    private final Label link = Labels.paragraph("");
    private final Label client = Labels.paragraph("", "hint");
    private final Node connection = connectionCard();
    private ConsoleState state = ConsoleState.EMPTY;

    /**
     * Creates the view.
     *
     * @param intents receives the user's requests to connect and disconnect
     * @param showSaved opens the list of saved servers
     */
    public ConnectView(ConnectViewModel model, Consumer<Intent> intents, Runnable showSaved) {
        this.model = model;
        this.intents = intents;
        this.fields = new ServerFields(texts, model);

        getStyleClass().add("connect-view");
        setTop(new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Buttons.of("connect-new", texts.text("new"), MaterialDesignP.PLUS, this::showNewServer),
                Buttons.of("connect-list", texts.text("saved"), MaterialDesignS.SERVER, showSaved)));
        sceneProperty().addListener((_, _, _) -> clearSavedNote());
        setCenter(form());
        // The connection that a command has asked for begins before this view exists.
        model.promptProperty().subscribe(now -> {
            if (now instanceof Prompt.TokensWanted wanted) {
                askForTokensOf(wanted.server());
            } else if (now instanceof Prompt.NotFound notFound) {
                askForTokensOf(notFound.server());
            } else if (now instanceof Prompt.ConfirmTunnel question && question.isFromLink()) {
                // The user may have to log in under another name, or may want to save the server.
                show(question.server());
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
        VBox form = Panes.column(
                "connect-column",
                8,
                new PromptPane(texts, model),
                addressCard(),
                new ConnectionTestPane(texts, model.connectionTest()));
        form.getChildren().addAll(fields.sections());
        // A link brings its own settings.
        fields.sections()
                .forEach(section -> section.disableProperty().bind(fields.link().map(Optional::isPresent)));
        form.getChildren().add(connection);
        Focus.whenShown(form, this::focusFirstField);
        ScrollPane scroll = Panes.scrolling(form);
        // Prompts appear at the top of the form.
        model.promptProperty().addListener((_, _, _) -> scroll.setVvalue(0));
        return scroll;
    }

    private Node addressCard() {
        Button connect = Buttons.of(
                "connect-button",
                texts.text("connect"),
                MaterialDesignL.LAN_CONNECT,
                () -> fields.link()
                        .getValue()
                        .ifPresentOrElse(this::follow, () -> fields.profile().ifPresent(model::connectToShown)));
        connect.setDefaultButton(true);
        Button test = Buttons.of(
                "connect-test", texts.text("test"), () -> fields.profile().ifPresent(model::test));
        Button save = Buttons.of(
                "connect-save", texts.text("save"), () -> fields.profile().ifPresent(this::save));
        connect.disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> !fields.completeProperty().get()
                                && fields.link().getValue().isEmpty(),
                        fields.completeProperty(),
                        fields.link()));
        List.of(test, save)
                .forEach(button ->
                        button.disableProperty().bind(fields.completeProperty().not()));
        return new Card(fields.addressPart(connect), new FlowPane(8, 4, test, save), saved);
    }

    /** Leaves the link's server in the form, so that a token can be added if the server asks for one. */
    private void follow(String pasted) {
        Profiles saved = model.profilesProperty().get();
        if (ProfileLink.parse(pasted) instanceof ProfileLink.Parsed.Link(ProfileLink parsed)) {
            LinkTarget.of(parsed, saved)
                    .ifPresent(target -> saved.of(target).ifPresentOrElse(this::show, () -> {
                        ProfileMarks marks = new ProfileMarks(
                                ProfileMarks.Colour.NONE,
                                false,
                                target.safeguards().readOnly());
                        showUnsaved(
                                Profile.of(target, "", marks, TokenStorage.NONE).withTunnelConfirmed(false));
                    }));
        }
        model.follow(pasted);
    }

    private void save(Profile profile) {
        String name = model.save(profile, model.typedTokens().take()).name();
        Retranslation.bind(saved.textProperty(), () -> texts.text("saved.done", name));
    }

    private void clearSavedNote() {
        saved.textProperty().unbind();
        saved.setText("");
    }

    private void focusFirstField() {
        Prompt prompt = model.promptProperty().get();
        if (prompt instanceof Prompt.TokensWanted || prompt instanceof Prompt.NotFound) {
            fields.askForTokens();
        } else if (!(prompt instanceof Prompt.PassphraseWanted || prompt instanceof Prompt.ConfirmTunnel)) {
            fields.askForAddress();
        }
    }

    /** Empties the form. */
    public void showNewServer() {
        showUnsaved(FormContent.BLANK);
    }

    /** Fills the form with the settings of a saved server, so that only another address has to be typed. */
    public void showCopyOf(Profile original) {
        showUnsaved(FormContent.copyOf(original));
    }

    /** Fills the form with a saved server, which the next save updates. */
    public void edit(Profile profile) {
        model.cancel();
        show(profile);
    }

    private void showUnsaved(Profile content) {
        model.cancel();
        model.edit(null);
        clearSavedNote();
        fields.show(content);
        fields.askForAddress();
    }

    private void show(Profile profile) {
        model.edit(profile);
        clearSavedNote();
        fields.show(profile);
    }

    private Node connectionCard() {
        link.setId("link-words");
        tryNow.setOnAction(_ -> state.target().ifPresent(target -> submit(new Intent.Connect(target))));
        Button disconnect =
                Buttons.of("connect-disconnect", texts.text("disconnect"), () -> submit(new Intent.Disconnect()));
        Card card = new Card(
                Labels.title(texts.text("link.title")),
                new VBox(2, server, link, client),
                new FlowPane(8, 4, disconnect, tryNow));
        card.setVisible(false);
        card.managedProperty().bind(card.visibleProperty());
        return card;
    }

    @Override
    public void accept(Frame frame) {
        state = frame.state();
    }

    /** Shows the status of the connection, including the countdown to the next attempt. */
    @Override
    public void tick(long nowNanos) {
        connection.setVisible(state.target().isPresent());
        server.setText(state.target().map(formatter::name).orElse(""));
        link.setText(formatter.link(state, nowNanos));
        client.setText(formatter.client(state.client()));
        tryNow.setDisable(state.nodes().otherServer().isPresent()
                || !(state.link() instanceof Link.Lost || state.link() instanceof Link.Refused));
    }
}
