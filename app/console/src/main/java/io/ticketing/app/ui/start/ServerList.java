package io.ticketing.app.ui.start;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.ui.connect.ProfileColours;
import io.ticketing.app.ui.connect.ServerMarks;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Focus;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Inputs;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Lists the saved servers on the start page. One click or Enter connects to a server. */
final class ServerList extends VBox {
    private final Texts texts = Texts.forPackageOf(ServerList.class);
    private final StartViewModel model;
    private final Consumer<Profile> connect;
    private final ListView<Profile> list;
    private final TextField search = Inputs.filter("start-search", texts.text("search"));
    private final EmptyView empty = new EmptyView(MaterialDesignS.SERVER, texts, "none");
    private final Runnable openConnect;

    /**
     * Creates the list.
     *
     * @param openConnect opens the Connect view
     * @param offers the buttons to show below the list
     */
    ServerList(StartViewModel model, Consumer<Profile> connect, Runnable openConnect, Node... offers) {
        this.model = model;
        this.connect = connect;
        this.openConnect = openConnect;
        this.list = new ListView<>(model.servers());
        getStyleClass().add("start-servers");
        setMinHeight(0);
        prepareList();
        prepareSearch();
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(Labels.title(texts.text("servers")), search, list, new FlowPane(8, 4, offers));
        model.servers().subscribe(this::selectFirst);
        selectFirst();
        Focus.whenShown(this, list::requestFocus);
    }

    private void prepareList() {
        list.setId("start-servers");
        list.setAccessibleText(texts.text("servers"));
        list.setPlaceholder(empty);
        list.setCellFactory(_ -> new ServerCell());
        list.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                connectToSelected();
            }
        });
    }

    private void prepareSearch() {
        search.textProperty().bindBidirectional(model.searchProperty());

        search.managedProperty().bind(search.visibleProperty());
    }

    private void selectFirst() {
        boolean hasServers = model.hasSavedServers();
        list.getSelectionModel().selectFirst();
        search.setVisible(hasServers);
        empty.showMessage(hasServers ? "nomatch" : "none");
        empty.setButton(hasServers ? "" : texts.text("connect.title"), openConnect);
    }

    private void connectToSelected() {
        Optional.ofNullable(list.getSelectionModel().getSelectedItem()).ifPresent(connect);
    }

    private final class ServerCell extends ListCell<Profile> {
        ServerCell() {
            // Without a preferred width of its own, the cell takes that of the list, which then never scrolls sideways.
            setPrefWidth(0);
            setOnMouseClicked(event -> {
                // Connecting reorders the list, so the second click of a double click could hit another server.
                if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 1 && getItem() != null) {
                    connect.accept(getItem());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable Profile server, boolean isEmpty) {
            super.updateItem(server, isEmpty);
            setGraphic(server == null || isEmpty ? null : rowOf(server));
            setAccessibleText(server == null || isEmpty ? null : server.name());
        }

        private Node rowOf(Profile server) {
            Region stripe = new Region();
            stripe.getStyleClass().addAll("profile-stripe", ProfileColours.styleOf(Optional.of(server)));
            HBox name = Panes.row(8, Labels.of(server.name(), "strip-title", Labels.CUT_IN_MIDDLE));
            name.getChildren().addAll(new ServerMarks().labelsOf(server.marks()));
            String place = Stream.of(server.folder(), server.name().equals(server.client()) ? "" : server.client())
                    .filter(part -> !part.isBlank())
                    .collect(Collectors.joining(" · "));
            Label where = Labels.of(place, "hint", Labels.CUT_IN_MIDDLE);
            where.setManaged(!place.isEmpty());
            VBox identity = new VBox(2, name, where);
            identity.setAlignment(Pos.CENTER_LEFT);
            HBox.setHgrow(identity, Priority.ALWAYS);
            Instant used = server.used();
            String lastUse = used == null ? texts.text("unused") : texts.text("used", Formats.dateTime(used));
            return Panes.row(
                    12, stripe, identity, Labels.uncut(lastUse, "hint"), Icons.of(MaterialDesignC.CHEVRON_RIGHT));
        }
    }
}
