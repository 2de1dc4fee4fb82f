package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeCell;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/**
 * Lists the saved servers in their folders. Selecting a server shows it in the form; Enter or a double click connects
 * to it.
 */
final class SavedServers extends VBox {
    private final Texts texts;
    private final ConnectViewModel model;
    private final Consumer<Profile> connect;
    private final TreeView<ServerListItem> tree = new TreeView<>(new TreeItem<>());
    private final TextField search;
    private final Label none = Labels.wrapped("", "hint", "saved-none");
    private final Set<String> closed = new HashSet<>();
    private boolean refreshing;

    /**
     * Creates the list.
     *
     * @param show receives the server that the user selects
     * @param connect receives the server to connect to
     */
    SavedServers(Texts texts, ConnectViewModel model, Consumer<Profile> show, Consumer<Profile> connect) {
        this.texts = texts;
        this.model = model;
        this.connect = connect;
        this.search = Inputs.filter("saved-search", texts.text("saved.search"));
        getStyleClass().add("saved-pane");
        setMinHeight(0);
        search.textProperty().addListener(_ -> refresh());
        none.setMouseTransparent(true);
        prepareTree(show);
        StackPane list = new StackPane(tree, none);
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(Labels.title(texts.text("saved")), search, list, buttons());
        model.profilesProperty().addListener(_ -> refresh());
        refresh();
    }

    private void prepareTree(Consumer<Profile> show) {
        tree.setId("saved-servers");
        tree.setShowRoot(false);
        tree.setAccessibleText(texts.text("saved"));
        tree.setCellFactory(_ -> new ListedCell());

        tree.getSelectionModel().selectedItemProperty().addListener(_ -> {
            if (!refreshing) {
                selected().ifPresent(show);
            }
        });
        tree.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                // Otherwise Enter would also trigger the form's default button.
                event.consume();
                selected().ifPresent(connect);
            } else if (event.getCode() == KeyCode.DELETE) {
                selected().ifPresent(model::askToForget);
            }
        });
    }

    void clearSelection() {
        tree.getSelectionModel().clearSelection();
    }

    private FlowPane buttons() {
        Button open = new Button(texts.text("connect"));
        open.setId("saved-connect");
        open.setOnAction(_ -> selected().ifPresent(connect));
        Button forget = new Button(texts.text("saved.remove"));
        forget.setId("saved-forget");
        forget.setOnAction(_ -> selected().ifPresent(model::askToForget));
        List.of(open, forget).forEach(button -> button.disableProperty()
                .bind(tree.getSelectionModel()
                        .selectedItemProperty()
                        .map(item -> !(item.getValue() instanceof ServerListItem.Server))
                        .orElse(true)));
        return new FlowPane(8, 4, open, forget);
    }

    private Optional<Profile> selected() {
        TreeItem<ServerListItem> item = tree.getSelectionModel().getSelectedItem();
        return item != null && item.getValue() instanceof ServerListItem.Server(Profile profile)
                ? Optional.of(profile)
                : Optional.empty();
    }

    /** Rebuilds the tree. The selected server stays selected, and collapsed folders stay collapsed. */
    private void refresh() {
        Optional<String> before = selected().map(Profile::id);
        refreshing = true;

        tree.getRoot()
                .getChildren()
                .setAll(items(ServerListItem.of(model.profilesProperty().get(), search.getText())));
        none.setVisible(tree.getRoot().getChildren().isEmpty());
        none.setText(texts.text(model.profilesProperty().get().all().isEmpty() ? "saved.none" : "saved.nomatch"));
        clearSelection();
        before.flatMap(id -> find(tree.getRoot(), id))
                .ifPresent(item -> tree.getSelectionModel().select(item));
        refreshing = false;
    }

    private List<TreeItem<ServerListItem>> items(List<ServerListItem> content) {
        return content.stream().map(this::item).toList();
    }

    private TreeItem<ServerListItem> item(ServerListItem listed) {
        return switch (listed) {
            case ServerListItem.Server server -> new TreeItem<>(server);
            case ServerListItem.Recent recent -> group(recent, "", recent.content());
            case ServerListItem.Folder folder -> group(folder, folder.path(), folder.content());
        };
    }

    private TreeItem<ServerListItem> group(ServerListItem group, String path, List<ServerListItem> content) {
        TreeItem<ServerListItem> item = new TreeItem<>(group);
        item.getChildren().setAll(items(content));
        item.setExpanded(!closed.contains(path));
        item.expandedProperty().addListener((_, _, open) -> {
            if (open) {
                closed.remove(path);
            } else {
                closed.add(path);
            }
        });
        return item;
    }

    private static Optional<TreeItem<ServerListItem>> find(TreeItem<ServerListItem> below, String id) {
        if (below.getValue() instanceof ServerListItem.Server(Profile profile)
                && profile.id().equals(id)) {
            return Optional.of(below);
        }
        return below.getChildren().stream()
                .flatMap(child -> find(child, id).stream())
                .findFirst();
    }

    /** A cell that shows either a server with its colored stripe or the heading of a group. */
    private final class ListedCell extends TreeCell<ServerListItem> {
        private final Region stripe = new Region();
        private final Label name = Labels.of("", Labels.CUT_IN_MIDDLE);
        private final Label address = Labels.of("", "hint", Labels.CUT_IN_MIDDLE);
        private final HBox marks = Panes.row(4);
        private final HBox server = Panes.row(8, stripe, new VBox(name, address, marks));

        ListedCell() {
            // Without a preferred width of its own, the cell takes that of the list, which then never scrolls sideways.
            setPrefWidth(0);

            address.managedProperty().bind(address.textProperty().isNotEmpty());
            setOnMouseClicked(event -> {
                if (event.getClickCount() == 2 && getItem() instanceof ServerListItem.Server(Profile profile)) {
                    connect.accept(profile);
                }
            });
        }

        @Override
        protected void updateItem(@Nullable ServerListItem listed, boolean empty) {
            super.updateItem(listed, empty);
            setText(null);
            setGraphic(null);
            if (listed == null || empty) {
                return;
            }
            switch (listed) {
                case ServerListItem.Server(Profile profile) -> show(profile);
                case ServerListItem.Recent _ -> head(texts.text("saved.recent"), Icons.of(MaterialDesignH.HISTORY));
                case ServerListItem.Folder folder -> head(folder.name(), Icons.of(MaterialDesignF.FOLDER_OUTLINE));
            }
        }

        private void head(String words, Node icon) {
            setText(words);
            setGraphic(icon);
        }

        private void show(Profile profile) {

            stripe.getStyleClass().setAll("profile-stripe", ProfileColours.styleOf(Optional.of(profile)));
            name.setText(profile.name());
            marks.getChildren().setAll(new ServerMarks().labelsOf(profile.marks()));
            address.setText(profile.name().equals(profile.id()) ? "" : profile.id());
            setGraphic(server);
        }
    }
}
