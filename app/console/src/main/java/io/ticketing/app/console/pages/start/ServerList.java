package io.ticketing.app.console.pages.start;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Focus;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.binding.Bindings;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * Lists the saved servers with their status on the start page. One click or Enter connects to a server, and with Shift
 * it opens a new window. Each server has a menu for editing, duplicating and removing it.
 */
final class ServerList extends VBox {
    /** How many rows high the list is while it explains why it is empty. */
    private static final int EMPTY_ROWS = 5;

    private final Texts texts = Texts.forPackageOf(ServerList.class);
    private final StartViewModel model;
    private final ListView<Profile> list;
    private final Label summary = Labels.of("", "muted", Labels.CUT_AT_END);
    private final Label scope = Labels.paragraph(texts.text("scope"), "hint");
    private final Button checkAgain;
    private final HBox filters;
    private final EmptyView empty = new EmptyView(MaterialDesignS.SERVER, texts, "none");
    private final ServerActions actions;
    private Optional<Profile> chosen = Optional.empty();

    /** Creates the list, with the given buttons below it after those for adding, importing and exporting servers. */
    ServerList(StartViewModel model, StartServices services, ServerActions actions, Node... offers) {
        this.model = model;
        this.actions = actions;
        this.list = new ListView<>(model.servers());
        this.checkAgain = Buttons.of(
                "start-check", texts.text("check"), MaterialDesignR.REFRESH, services.statuses()::checkAgain);
        this.filters = filters();
        getStyleClass().add("start-servers");
        setMinHeight(0);
        prepareList(services);
        summary.setId("start-summary");
        HBox heading =
                Panes.row(12, Labels.uncut(texts.text("servers"), "strip-title"), summary, Panes.spacer(), checkAgain);
        List.of(filters, scope).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        FlowPane buttons =
                new FlowPane(8, 4, Buttons.of("start-add", texts.text("add"), MaterialDesignP.PLUS, actions::add));
        buttons.getChildren().addAll(actions.files().buttons());
        buttons.getChildren().addAll(offers);
        getChildren()
                .addAll(heading, filters, list, scope, buttons, actions.files().note());
        // An invalidation listener would run before the list has cleared its selection.
        model.servers().addListener((ListChangeListener<Profile>) _ -> showServers());
        showServers();
        Focus.whenShown(this, list::requestFocus);
    }

    private HBox filters() {
        TextField search = Inputs.filter("start-search", texts.text("search"));
        search.textProperty().bindBidirectional(model.searchProperty());
        search.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(search, Priority.ALWAYS);
        CheckBox attention = new CheckBox(texts.text("attention"));
        attention.setId("start-attention");
        attention.setMinWidth(USE_PREF_SIZE);
        attention.selectedProperty().bindBidirectional(model.attentionOnlyProperty());
        return Panes.row(12, search, attention);
    }

    private void prepareList(StartServices services) {
        Consumer<Profile> connect = actions::open;
        list.setId("start-servers");
        list.setAccessibleText(texts.text("servers"));
        list.setPlaceholder(empty);
        list.setCellFactory(_ -> new ServerCell(services, actions, model::isOpen));
        list.setMinHeight(0);
        list.prefHeightProperty()
                .bind(Bindings.createDoubleBinding(
                        this::heightOfAllRows, model.servers(), list.fixedCellSizeProperty(), list.insetsProperty()));
        list.setOnKeyReleased(
                _ -> chosen = Optional.ofNullable(list.getSelectionModel().getSelectedItem()));
        list.setOnKeyPressed(event -> {
            Profile selected = list.getSelectionModel().getSelectedItem();
            // The keys of a row's button arrive here too.
            if (selected == null || event.getTarget() instanceof Button) {
                return;
            }
            if (event.getCode() == KeyCode.ENTER) {
                (event.isShiftDown() ? services.openInNewWindow() : connect).accept(selected);
            } else if (event.getCode() == KeyCode.DELETE) {
                actions.askToRemove(selected, getScene().getWindow());
            }
        });
        list.setOnContextMenuRequested(
                _ -> visibleCells().stream().filter(ServerCell::isSelected).forEach(ServerCell::showMenu));
    }

    private double heightOfAllRows() {
        int rows = model.servers().isEmpty() ? EMPTY_ROWS : model.servers().size();
        double frame = list.getInsets().getTop() + list.getInsets().getBottom();
        return Math.ceil(rows * list.getFixedCellSize() + frame) + 2;
    }

    private void showServers() {
        boolean hasServers = model.hasSavedServers();
        model.indexToSelect(chosen).ifPresent(list.getSelectionModel()::select);
        filters.setVisible(model.offersFilters());
        checkAgain.setVisible(hasServers);
        scope.setVisible(hasServers);
        empty.showMessage(hasServers ? "nomatch" : "none");
        empty.setButton(hasServers ? "" : texts.text("connect.title"), actions.openForm());
    }

    /** Starts the checks that are due, and shows their results. */
    void tick() {
        model.advance(visibleCells().stream().map(ServerCell::getItem).toList());
        visibleCells().forEach(ServerCell::tick);
        summary.setText(model.summary());
        filters.setVisible(model.offersFilters());
    }

    private List<ServerCell> visibleCells() {
        if (!(list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow)
                || flow.getFirstVisibleCell() == null
                || flow.getLastVisibleCell() == null) {
            return List.of();
        }
        return IntStream.rangeClosed(
                        flow.getFirstVisibleCell().getIndex(),
                        flow.getLastVisibleCell().getIndex())
                .<Object>mapToObj(flow::getVisibleCell)
                .filter(ServerCell.class::isInstance)
                .map(ServerCell.class::cast)
                .filter(cell -> cell.getItem() != null)
                .toList();
    }
}
