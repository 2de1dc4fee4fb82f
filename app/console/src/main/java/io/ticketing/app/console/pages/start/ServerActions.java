package io.ticketing.app.console.pages.start;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.pages.connect.ConnectView;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.connect.ProfileFiles;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.stage.Window;

/**
 * What the user can do with the saved servers. Use it only on the JavaFX thread.
 *
 * @param form the form in which one server is edited
 * @param openForm brings that form to the front
 */
public record ServerActions(ConnectViewModel servers, ConnectView form, Runnable openForm, ProfileFiles files) {
    private static final Texts TEXTS = Texts.forPackageOf(ServerActions.class);

    void add() {
        form.showNewServer();
        openForm.run();
    }

    /** Connects to the server. The form shows it first if its settings are invalid or its tunnel needs a review. */
    void open(Profile server) {
        if (server.target().isEmpty() || !server.mayStartTunnel()) {
            edit(server);
        }
        servers.open(server);
    }

    private void edit(Profile server) {
        form.edit(server);
        openForm.run();
    }

    /** Creates the menu for one server. {@code owner} is the window that asks before the server is removed. */
    ContextMenu menuFor(Profile server, Window owner) {
        return new ContextMenu(
                item("start-edit", TEXTS.text("edit"), () -> edit(server)),
                item("start-duplicate", TEXTS.text("duplicate"), () -> {
                    form.showCopyOf(server);
                    openForm.run();
                }),
                item("start-remove", TEXTS.text("remove"), () -> askToRemove(server, owner)));
    }

    private static MenuItem item(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setId(id);
        item.setOnAction(_ -> action.run());
        return item;
    }

    /** Asks first, with Cancel as the default, so that an accidental key press cannot delete a server. */
    void askToRemove(Profile server, Window owner) {
        ConsoleDialog dialog = new ConsoleDialog(owner, "remove-server", TEXTS.text("remove.title"));
        dialog.setContent(440, Labels.paragraph(TEXTS.text("remove.text", server.name(), server.id())));
        dialog.addConfirmation("remove-confirm", TEXTS.text("remove.confirm"), () -> {
            dialog.close();
            servers.forget(server);
        });
        Button cancel = dialog.addCancel("remove-cancel", TEXTS.text("remove.cancel"));
        dialog.makeDefault(cancel);
        dialog.show(cancel);
    }
}
