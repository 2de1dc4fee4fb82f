package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.kit.ColumnFitter;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.materialdesign2.MaterialDesignV;

/** Shows and hides the columns of the key table, says which columns have no room, and resets their widths. */
final class ColumnsMenu extends MenuButton {
    private final Texts texts = Texts.forPackageOf(ColumnsMenu.class);
    private final ColumnFitter fitter;
    private final ColumnPreferences preferences;
    private final List<CheckMenuItem> columns;
    private final MenuItem reset = new MenuItem(texts.text("columns.reset"));

    ColumnsMenu(ColumnFitter fitter, ColumnPreferences preferences) {
        this.fitter = fitter;
        this.preferences = preferences;
        this.columns = KeyColumns.ALL.onScreen().stream()
                .map(Column::id)
                .map(this::item)
                .toList();
        setId("key-columns");
        setText(texts.text("columns"));
        setAccessibleText(texts.text("columns"));
        setTooltip(new Tooltip(texts.text("columns.hint")));
        setGraphic(Icons.of(MaterialDesignV.VIEW_COLUMN_OUTLINE));
        setMinWidth(USE_PREF_SIZE);
        reset.setId("columns-reset");
        reset.setOnAction(_ -> fitter.resetWidths());
        getItems().addAll(columns);
        getItems().addAll(new SeparatorMenuItem(), reset);
        setOnShowing(_ -> refresh());
    }

    private CheckMenuItem item(String id) {
        CheckMenuItem item = new CheckMenuItem(KeyColumns.ALL.title(id));
        item.setId("column-" + id);
        item.setUserData(id);
        item.setDisable(id.equals(KeysTable.KEY_COLUMN));
        item.setOnAction(_ -> {
            preferences.setVisible(id, item.isSelected());
            fitter.setWanted(id, item.isSelected());
        });
        return item;
    }

    private void refresh() {
        for (CheckMenuItem item : columns) {
            String id = idOf(item);
            String title = KeyColumns.ALL.title(id);
            item.setSelected(item.isDisable() || preferences.of(id).visible());
            item.setText(fitter.lacksRoom(id) ? texts.text("columns.noroom", title) : title);
        }
        reset.setDisable(
                columns.stream().allMatch(item -> preferences.of(idOf(item)).width() == ColumnPreferences.AUTOMATIC));
    }

    private static String idOf(MenuItem item) {
        return (String) item.getUserData();
    }
}
