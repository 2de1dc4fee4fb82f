package io.ticketing.app.console.shell;

import io.ticketing.app.console.views.keys.ColumnPreferences;
import io.ticketing.app.operations.settings.Layout.Column;
import java.util.List;
import java.util.Map;

/**
 * Stores the visibility and width of the key table's columns in the settings. Widths are stored as they would be at the
 * default text size.
 */
final class SavedColumns implements ColumnPreferences {
    /**
     * The widths that earlier releases gave their columns and saved even if the user never dragged one, the newest
     * last. These widths mean "automatic". The same widths are stored for an automatic column, so that an earlier
     * release can still use the settings.
     */
    private static final Map<String, List<Integer>> OLD_DEFAULTS = Map.ofEntries(
            Map.entry("KEY", List.of(190)),
            Map.entry("ADDRESS", List.of(136, 190)),
            Map.entry("TOKEN", List.of(76)),
            Map.entry("REMAINING", List.of(150, 144)),
            Map.entry("WAITERS", List.of(76, 72)),
            Map.entry("LONGEST_WAIT", List.of(104)),
            Map.entry("SINCE", List.of(80)),
            Map.entry("STATE", List.of(100, 96)),
            Map.entry("LEASE", List.of(60)),
            Map.entry("CHANGED", List.of(92)),
            Map.entry("OWNER", List.of(76)),
            Map.entry("CONNECTION", List.of(56)));

    /** Earlier releases saved widths with errors from scaling them to the text size and back. */
    private static final double ROUNDING_ERROR = 0.5;

    private final ServerLayouts layouts;

    SavedColumns(ServerLayouts layouts) {
        this.layouts = layouts;
    }

    @Override
    public Column of(String id) {
        Column saved = layouts.now().columns().getOrDefault(id, new Column(true, AUTOMATIC));
        boolean isAutomatic = oldDefaults(id).stream().anyMatch(old -> Math.abs(old - saved.width()) < ROUNDING_ERROR);
        return isAutomatic ? new Column(saved.visible(), AUTOMATIC) : saved;
    }

    @Override
    public void setVisible(String id, boolean visible) {
        save(id, visible, of(id).width());
    }

    @Override
    public void setWidth(String id, double width) {
        save(id, of(id).visible(), width);
    }

    private void save(String id, boolean visible, double width) {
        double stored = width == AUTOMATIC && !oldDefaults(id).isEmpty()
                ? oldDefaults(id).getLast()
                : width;
        layouts.change(now -> now.withColumn(id, new Column(visible, stored)));
    }

    private static List<Integer> oldDefaults(String id) {
        return OLD_DEFAULTS.getOrDefault(id, List.of());
    }
}
