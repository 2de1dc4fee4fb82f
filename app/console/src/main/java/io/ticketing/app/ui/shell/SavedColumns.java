package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Layout.Column;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.app.ui.keys.ColumnPreferences;

/**
 * Stores the visibility and width of the key table's columns in the settings. Widths are stored as they would be at the
 * default text size.
 */
final class SavedColumns implements ColumnPreferences {
    private final ServerLayouts layouts;

    SavedColumns(ServerLayouts layouts) {
        this.layouts = layouts;
    }

    @Override
    public Column of(String id) {
        return layouts.now()
                .columns()
                .getOrDefault(id, new Column(true, KeyColumns.ALL.get(id).width()));
    }

    @Override
    public void setVisible(String id, boolean visible) {
        layouts.change(now -> now.withColumn(id, new Column(visible, of(id).width())));
    }

    @Override
    public void setWidth(String id, double width) {
        layouts.change(now -> now.withColumn(id, new Column(of(id).visible(), width)));
    }
}
