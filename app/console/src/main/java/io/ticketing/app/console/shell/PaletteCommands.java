package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Supplies the palette's commands: the views, the actions on the selected key and the window's commands.
 */
final class PaletteCommands {

    private final Texts texts = Texts.forPackageOf(PaletteCommands.class);
    private final Views views;
    private final KeyActions actions;
    private final Function<String, List<PaletteCommand>> windowCommands;

    /**
     * Creates the source of commands.
     *
     * @param windowCommands returns the window's own commands for the typed text
     */
    PaletteCommands(Views views, KeyActions actions, Function<String, List<PaletteCommand>> windowCommands) {

        this.views = views;
        this.actions = actions;

        this.windowCommands = windowCommands;
    }

    /** Returns all commands for the typed text. */
    List<PaletteCommand> offer(String typed) {
        List<PaletteCommand> offered = new ArrayList<>();
        Stream<String> parts = typed.isBlank() ? Stream.empty() : ViewParts.ids().stream();
        Stream.concat(views.all().stream().map(ViewEntry::id), parts)
                .distinct()
                .forEach(id -> views.named(id).ifPresent(entry -> offered.add(show(id, entry))));
        offered.addAll(actions.commands());
        offered.addAll(windowCommands.apply(typed));
        return offered;
    }

    private PaletteCommand show(String id, ViewEntry entry) {
        String name = texts.text("feature." + id);
        String title = id.equals(entry.id())
                ? texts.text("palette.view", name)
                : texts.text("palette.part", name, texts.text("feature." + entry.id()));
        return new PaletteCommand(title, views.shortcutOf(id), () -> views.open(id));
    }
}
