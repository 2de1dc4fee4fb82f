package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Settings.Language;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The palette commands of the window itself, which do not depend on the open view. */
final class WindowCommands {
    private final Texts texts = Texts.forPackageOf(WindowCommands.class);
    private final WindowDialogs dialogs;
    private final Consumer<Intent> intents;
    private final Runnable beginTour;
    private final boolean isReplay;

    /**
     * Creates the commands.
     *
     * @param isReplay whether the window shows a recording, which has no tour and no connection
     */
    WindowCommands(WindowDialogs dialogs, Consumer<Intent> intents, Runnable beginTour, boolean isReplay) {
        this.dialogs = dialogs;
        this.intents = intents;
        this.beginTour = beginTour;
        this.isReplay = isReplay;
    }

    /** Returns the commands in the current language. */
    List<PaletteCommand> all() {
        return Stream.concat(commonCommands(), isReplay ? Stream.empty() : liveOnly())
                .toList();
    }

    private Stream<PaletteCommand> commonCommands() {
        Appearance look = dialogs.appearance();
        return Stream.of(
                command("palette.theme", Shortcut.THEME.text(), look::switchTheme),
                command("palette.shortcuts", Shortcut.HELP.text(), dialogs::openShortcuts),
                command("palette.export", Shortcut.EXPORT.text(), dialogs::openExport),
                command("palette.preferences", "", dialogs::openPreferences),
                command("palette.thresholds", "", dialogs::openThresholds),
                command("palette.larger", Shortcut.LARGER.text(), () -> look.step(1)),
                command("palette.smaller", Shortcut.SMALLER.text(), () -> look.step(-1)),
                command("palette.support", "", dialogs::openSupport),
                languageCommand("palette.language.system", Language.SYSTEM),
                languageCommand("palette.language.english", Language.ENGLISH),
                languageCommand("palette.language.german", Language.GERMAN));
    }

    private Stream<PaletteCommand> liveOnly() {
        return Stream.of(
                command("palette.tour", "", beginTour),
                command("palette.disconnect", "", () -> intents.accept(new Intent.Disconnect())));
    }

    private PaletteCommand languageCommand(String name, Language language) {
        return command(name, "", () -> dialogs.languages().switchTo(language));
    }

    private PaletteCommand command(String name, String shortcut, Runnable action) {
        return new PaletteCommand(texts.text(name), shortcut, action);
    }
}
