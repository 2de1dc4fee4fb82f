package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.start.ServerOrder;
import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The palette commands that open saved servers. */
record SavedServerCommands(ConnectViewModel servers, Consumer<Profile> openInNewWindow) {
    private static final Texts TEXTS = Texts.forPackageOf(SavedServerCommands.class);

    /** Returns the commands for the typed text. Those for a new window appear only once something is typed. */
    List<PaletteCommand> offer(String typed) {
        List<Profile> saved = ServerOrder.of(servers.profilesProperty().get());
        return Stream.concat(
                        commands(saved, "palette.server", servers::open),
                        typed.isBlank() ? Stream.empty() : commands(saved, "palette.server.window", openInNewWindow))
                .toList();
    }

    private static String pathOf(Profile server) {
        return server.folder().isBlank() ? server.name() : String.join(" / ", server.folder(), server.name());
    }

    private static Stream<PaletteCommand> commands(List<Profile> saved, String title, Consumer<Profile> open) {
        return saved.stream()
                .map(server -> new PaletteCommand(TEXTS.text(title, pathOf(server)), "", () -> open.accept(server)));
    }
}
