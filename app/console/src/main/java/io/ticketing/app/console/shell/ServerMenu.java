package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.start.StartView;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/**
 * The menu behind the server's name in the top bar. It contains everything that selects what the console shows. Use it
 * only on the JavaFX thread.
 */
final class ServerMenu extends MenuButton {
    private final Texts texts = Texts.forPackageOf(ServerMenu.class);

    ServerMenu(ConsoleServices services, Views views) {
        setId("server-menu");
        add(Views.START, "menu.saved", () -> showSavedServers(views));
        Views.IN_SERVER_MENU.stream()
                .filter(id -> !id.equals(Views.START))
                .forEach(id -> add(id, "feature." + id, () -> views.open(id)));
        getItems().add(new SeparatorMenuItem());
        add("sandbox-load", "sandbox.load", () -> services.switchServer(new Intent.StartSandbox(true)));
        add("sandbox-quiet", "sandbox.quiet", () -> services.switchServer(new Intent.StartSandbox(false)));
        add("cluster", "sandbox.cluster", () -> services.switchServer(new Intent.StartLocalCluster()));
        getItems().add(new SeparatorMenuItem());
        add("disconnect", "palette.disconnect", () -> services.switchServer(new Intent.Disconnect()));
    }

    /** Opens the list of saved servers, even if the start page last showed its introduction. */
    static void showSavedServers(Views views) {
        views.open(Views.START);
        if (views.named(Views.START).orElseThrow().view() instanceof StartView start) {
            start.showServers();
        }
    }

    private void add(String id, String name, Runnable action) {
        MenuItem item = new MenuItem(texts.text(name));
        item.setId("server-" + id);
        item.setOnAction(_ -> action.run());
        getItems().add(item);
    }
}
