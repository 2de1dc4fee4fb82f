package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.export.ExportDialog;
import io.ticketing.app.console.shell.preferences.PreferencesDialog;
import io.ticketing.app.console.views.overview.alarms.ThresholdsForm;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.file.UserFolders;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Opens the dialogs that are available in every view. Use it only on the JavaFX thread.
 *
 * @param owner supplies the window, or null before it is shown
 * @param shownNanos the displayed clock
 * @param fx runs tasks on the JavaFX thread
 */
record WindowDialogs(
        Supplier<@Nullable Window> owner,
        SettingsStore settings,
        Appearance appearance,
        LanguageSwitch languages,
        Views views,
        Supplier<InsightSnapshot> insight,
        LongSupplier shownNanos,
        SupportBundleAction support,
        ThresholdsForm thresholds,
        Executor fx) {
    void openShortcuts() {
        ShortcutsDialog.show(owner.get());
    }

    void openThresholds() {
        openSettings(PreferencesDialog.Page.THRESHOLDS);
    }

    void openSupport() {
        support.ask(owner.get());
    }

    /** Opens the export dialog. Each export gets its own thread, because the disk may be slow. */
    void openExport() {
        ExportDialog.show(
                owner.get(),
                views.exports(shownNanos),
                insight,
                UserFolders.ofThisProcess().forSaving(),
                task -> Thread.ofVirtual().name("console-export").start(task),
                fx);
    }

    void openPreferences() {
        openSettings(PreferencesDialog.Page.APPEARANCE);
    }

    private void openSettings(PreferencesDialog.Page page) {
        PreferencesDialog.show(owner.get(), page, settings.current(), this::changeSettings, thresholds);
    }

    private void changeSettings(UnaryOperator<Settings> change) {
        Language before = settings.current().comfort().language();
        settings.change(change);
        Language now = settings.current().comfort().language();
        if (now != before) {
            languages.switchTo(now);
        }
        appearance.refresh();
    }
}
