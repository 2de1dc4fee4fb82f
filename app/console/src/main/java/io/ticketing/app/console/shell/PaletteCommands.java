package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.keys.KeySearch;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Supplies the palette's commands: the views, the actions on the selected key, the window's commands and the keys to go
 * to.
 */
final class PaletteCommands {
    private static final int MAX_KEYS = 20;

    private final Texts texts = Texts.forPackageOf(PaletteCommands.class);
    private final Views views;
    private final KeyActions actions;
    private final KeysViewModel keys;
    private final Function<String, List<PaletteCommand>> windowCommands;

    /**
     * Creates the source of commands.
     *
     * @param windowCommands returns the window's own commands for the typed text
     */
    PaletteCommands(
            Views views,
            KeyActions actions,
            KeysViewModel keys,
            Function<String, List<PaletteCommand>> windowCommands) {
        this.views = views;
        this.actions = actions;
        this.keys = keys;
        this.windowCommands = windowCommands;
    }

    /** Returns all commands for the typed text, except those that go to a key. */
    List<PaletteCommand> offer(String typed) {
        List<PaletteCommand> offered = new ArrayList<>();
        Stream<String> former = typed.isBlank() ? Stream.empty() : LegacyViewIds.ids().stream();
        Stream.concat(views.all().stream().map(ViewEntry::id), former)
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

    /** Searches for matching keys asynchronously, because there may be a million. */
    void offerKeys(String typed, Consumer<List<PaletteCommand>> answer) {
        keys.search(typed, MAX_KEYS, found -> answer.accept(commandsFor(typed, found)));
    }

    private List<PaletteCommand> commandsFor(String typed, KeySearch.Result found) {
        List<PaletteCommand> offered =
                new ArrayList<>(found.best().stream().map(this::goTo).toList());
        String name = KeyText.ofField(typed.strip());
        if (Key.problemOf(name).isEmpty() && !found.best().contains(Key.of(name))) {
            // The name may be mistyped, so it comes last and is not called free.
            offered.add(goTo(Key.of(name), texts.text("palette.unseen")));
        }
        if (found.omitted() > 0) {
            offered.add(new PaletteCommand(
                    texts.text("palette.more", Formats.count(found.omitted())),
                    "",
                    texts.text("palette.more.hint"),
                    () -> {}));
        }
        return offered;
    }

    private PaletteCommand goTo(Key key) {
        boolean isFree = keys.state().link().isLive()
                && keys.areAllKeysKnown()
                && keys.row(key).isEmpty();
        return goTo(key, isFree ? texts.text("palette.free") : "");
    }

    private PaletteCommand goTo(Key key, String note) {
        return PaletteCommand.forKey(KeyText.escaped(key), note, () -> {
            views.open(Views.KEYS);
            keys.reveal(key);
        });
    }
}
