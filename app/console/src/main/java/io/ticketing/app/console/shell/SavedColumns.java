package io.ticketing.app.console.shell;

import io.ticketing.app.console.views.keys.ColumnPreferences;
import io.ticketing.app.operations.settings.Layout.Column;
import java.util.Set;

/**
 * Stores the visibility and width of the key table's columns in the settings. Widths are stored as they would be at the
 * default text size.
 */
final class SavedColumns implements ColumnPreferences {
    private static final Set<String> HIDDEN_AT_FIRST = Set.of("OWNER", "CONNECTION", "LEASE", "CHANGED");

    private final ServerLayouts layouts;

    SavedColumns(ServerLayouts layouts) {
        this.layouts = layouts;
    }

    @Override
    public Column of(String id) {
        return layouts.now().columns().getOrDefault(id, new Column(!HIDDEN_AT_FIRST.contains(id), AUTOMATIC));
    }

    @Override
    public void setVisible(String id, boolean visible) {
        save(id, new Column(visible, of(id).width()));
    }

    @Override
    public void setWidth(String id, double width) {
        save(id, new Column(of(id).visible(), width));
    }

    private void save(String id, Column column) {
        layouts.change(now -> now.withColumn(id, column));
    }
}
