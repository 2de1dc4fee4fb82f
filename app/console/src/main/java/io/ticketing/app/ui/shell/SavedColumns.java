package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Layout.Column;
import io.ticketing.app.settings.Settings.Comfort;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.ui.keys.ColumnChoice;
import io.ticketing.app.ui.keys.KeyColumn;

/** The columns of the keys table as the settings have them, with widths as at the usual size. */
final class SavedColumns implements ColumnChoice {
    private final SettingsKeeper settings;
    private final LayoutPerServer arrangement;

    /** As they are arranged for what the console shows. */
    SavedColumns(SettingsKeeper settings, LayoutPerServer arrangement) {
        this.settings = settings;
        this.arrangement = arrangement;
    }

    private Column of(KeyColumn column) {
        return arrangement.now().columns().getOrDefault(column.name(), new Column(true, column.prefWidth()));
    }

    @Override
    public boolean isVisible(KeyColumn column) {
        return of(column).visible();
    }

    @Override
    public double width(KeyColumn column) {
        return of(column).width();
    }

    @Override
    public void setVisible(KeyColumn column, boolean visible) {
        arrangement.change(now ->
                now.withColumn(column.name(), new Column(visible, of(column).width())));
    }

    @Override
    public void setWidth(KeyColumn column, double width) {
        double usual = width * Comfort.USUAL_PERCENT / settings.now().comfort().percent();
        arrangement.change(
                now -> now.withColumn(column.name(), new Column(of(column).visible(), usual)));
    }
}
