package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.keys.ColumnPreferences;
import io.ticketing.app.operations.settings.Layout.Column;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which of the seldom needed columns are shown. */
class SavedColumnsTest {
    private static final List<String> SELDOM = List.of("OWNER", "CONNECTION", "LEASE", "CHANGED");

    @TempDir
    Path folder;

    private SettingsStore settings;
    private SavedColumns columns;

    @BeforeEach
    void open() {
        settings = new SettingsStore(new SettingsFile(folder.resolve("s.json")), Settings.DEFAULT, _ -> {});
        columns = new SavedColumns(new ServerLayouts(settings));
    }

    @AfterEach
    void close() {
        settings.close();
    }

    @Test
    void whoeverNeverChoseGetsTheDefaultAndKeepsItWhenDraggingAnotherColumn() {
        assertThat(shown()).isEmpty();

        columns.setWidth("KEY", 300);

        assertThat(shown()).isEmpty();
        assertThat(columns.of("KEY")).isEqualTo(new Column(true, 300));
    }

    @Test
    void aChosenColumnStaysWhenItsWidthIsReset() {
        columns.setVisible("OWNER", true);
        columns.setWidth("OWNER", 160);

        columns.setWidth("OWNER", ColumnPreferences.AUTOMATIC);

        assertThat(columns.of("OWNER")).isEqualTo(new Column(true, ColumnPreferences.AUTOMATIC));
    }

    @Test
    void theColumnsCanBeChosenOneByOneUntilAllAreShown() {
        for (int index = 0; index < SELDOM.size(); index++) {
            columns.setVisible(SELDOM.get(index), true);

            assertThat(shown()).isEqualTo(SELDOM.subList(0, index + 1));
        }
    }

    private List<String> shown() {
        return SELDOM.stream().filter(id -> columns.of(id).visible()).toList();
    }
}
