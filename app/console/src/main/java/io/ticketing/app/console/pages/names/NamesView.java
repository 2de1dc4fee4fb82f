package io.ticketing.app.console.pages.names;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.state.Judges;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * The editor for a server's table of names, which maps key prefixes and addresses to services. It has fields for a new
 * row or the selected row. Use it only on the JavaFX thread.
 */
public final class NamesView extends BorderPane implements View {
    private static final int FIELDS_PER_ROW = 3;

    private final Texts texts = Texts.forPackageOf(NamesView.class);
    private final NamesViewModel model;
    private final LiveTable<NameRow> table;
    private final EmptyView empty = new EmptyView(MaterialDesignC.CARD_ACCOUNT_PHONE_OUTLINE, texts, "empty");
    private final Map<NameField, TextField> fields = new EnumMap<>(NameField.class);
    private final CheckBox lookup = new CheckBox(texts.text("lookup"));
    private final Label where = Labels.note("names-file", "hint");
    private final Label personal = Labels.note("names-personal", "hint");
    private final Label warnings = Labels.note("names-warnings", "warning-line");
    private final Label problem = Labels.note("names-problem", "problem");
    private final Label shared = Labels.note("names-shared", "hint");
    private final Button saveAs;
    private final Button useShared;
    private final List<Node> needServer;

    public NamesView(NamesViewModel model) {
        this.model = model;
        table = new LiveTable<>("names-table", new NameColumns(model::isShared), FXCollections.observableArrayList());
        saveAs = Buttons.of(
                "names-save-as",
                texts.text("save"),
                () -> fileDialog().askToSave().ifPresent(model::saveAs));
        useShared = Buttons.of("names-use-shared", texts.text("shared.use"), model::useShared);
        useShared.managedProperty().bind(useShared.visibleProperty());
        table.setPlaceholder(empty);
        table.link(
                NameField.SERVICE.id(),
                row -> Optional.of(row.service().name())
                        .filter(name -> !name.isEmpty())
                        .map(Subject.OfName::new));
        table.setAccessibleText(texts.text("title"));
        table.getSelectionModel().selectedItemProperty().addListener((_, _, row) -> {
            if (row != null) {
                fields.forEach((field, input) -> input.setText(field.escapedValue(row)));
            }
        });
        Ems.prefHeight(table, 160);
        table.setMinHeight(USE_PREF_SIZE);
        VBox.setVgrow(table, Priority.ALWAYS);
        List<Node> tools = tools();
        Node form = form();
        needServer = Stream.concat(tools.stream(), Stream.of(form)).toList();
        Toolbar toolbar = new Toolbar(Labels.of(texts.text("title"), "view-title"));
        toolbar.getChildren().addAll(tools);
        setTop(toolbar);
        ScrollPane page = Panes.scrolling(
                new VBox(table, Panes.column("names-editor", 8, shared, useShared, warnings, form, where, personal)));
        page.setFitToHeight(true);
        page.setMinHeight(0);
        setCenter(page);
        Inputs.acceptFiles(this, dropped -> model.open(dropped.getFirst()));
    }

    private List<Node> tools() {
        lookup.setId("names-lookup");
        lookup.setOnAction(_ -> model.allowLookup(lookup.isSelected()));
        return List.of(
                Buttons.of(
                        "names-open",
                        texts.text("open"),
                        () -> fileDialog().askToOpen().ifPresent(model::open)),
                saveAs,
                Panes.spacer(),
                lookup);
    }

    private FileDialog fileDialog() {
        return new FileDialog(getScene().getWindow()).suggesting("names.yaml");
    }

    private Node form() {
        GridPane inputs = new GridPane(8, 8);
        ColumnConstraints equalShare = new ColumnConstraints();
        equalShare.setPercentWidth(100.0 / FIELDS_PER_ROW);
        inputs.getColumnConstraints().addAll(Collections.nCopies(FIELDS_PER_ROW, equalShare));
        for (NameField field : NameField.values()) {
            TextField input = new TextField();
            input.setId("names-" + field.id());
            input.setPromptText(texts.text("example." + field.id()));
            input.setOnAction(_ -> put(selected()));

            fields.put(field, input);
            Label name = Labels.forControl(texts.text("column." + field.id()), input, "hint");
            inputs.addRow((fields.size() - 1) / FIELDS_PER_ROW, new VBox(2, name, input));
        }
        Button add = Buttons.of("names-add", texts.text("add"), MaterialDesignP.PLUS, () -> put(null));
        Button change = Buttons.of("names-change", texts.text("change"), () -> put(selected()));
        Button remove =
                ClickGuard.protect(Buttons.of("names-remove", texts.text("remove"), () -> model.remove(selected())));
        change.disableProperty()
                .bind(table.getSelectionModel().selectedItemProperty().isNull());
        remove.disableProperty()
                .bind(table.getSelectionModel()
                        .selectedItemProperty()
                        .map(model::isShared)
                        .orElse(true));
        return new Card(Labels.title(texts.text("entry")), inputs, problem, new FlowPane(8, 4, add, change, remove));
    }

    private NameRow selected() {
        return table.getSelectionModel().getSelectedItem();
    }

    private void put(@Nullable NameRow old) {
        Map<NameField, String> submitted = typed();
        model.put(old, submitted, () -> {
            // On a slow disk, the user may have begun the next row.
            if (typed().equals(submitted)) {
                table.getSelectionModel().clearSelection();
                fields.values().forEach(TextField::clear);
            }
        });
    }

    private Map<NameField, String> typed() {
        Map<NameField, String> typed = new EnumMap<>(NameField.class);
        fields.forEach((field, input) -> typed.put(field, input.getText()));
        return typed;
    }

    @Override
    public void tick(long nowNanos) {
        if (!table.getItems().equals(model.allRows())) {
            table.getSelectionModel().clearSelection();
            table.getItems().setAll(model.allRows());
        }
        needServer.forEach(part -> part.setDisable(model.target().isEmpty()));
        empty.showMessage(model.target().isEmpty() ? "unconnected" : "empty");
        lookup.setSelected(model.isLookupAllowed());
        showSharer();
        where.setText(model.file().map(file -> texts.text("where", file)).orElse(""));
        personal.setText(model.personalFile()
                .map(file -> texts.text("where.personal", file))
                .orElse(""));
        warnings.setText(model.warnings().stream().map(Texts::localized).collect(Collectors.joining("\n")));
        problem.setText(model.problem().map(Texts::localized).orElse(""));
    }

    private void showSharer() {
        Optional<String> monitor = model.sharer().map(Judges::name).map(Texts::localized);
        boolean isReplaced = model.replacesShared();
        shared.setText(
                monitor.map(name -> isReplaced ? texts.text("shared.replaced", name) : texts.text("shared", name))
                        .orElse(""));
        useShared.setVisible(monitor.isPresent() && isReplaced);
        saveAs.setText(monitor.isPresent() && !isReplaced ? texts.text("save.all") : texts.text("save"));
    }
}
