package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Layout;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.stage.Window;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** Pins or unpins the selected key, and remembers the pins of a saved server. Use it only on the JavaFX thread. */
final class PinAction {
    private final Texts texts = Texts.forPackageOf(PinAction.class);
    private final KeysViewModel keys;
    private final ServerLayouts layouts;
    private final Button button =
            Buttons.icon("details-pin", texts.text("action.pin"), MaterialDesignP.PIN, this::toggle);

    PinAction(KeysViewModel keys, ServerLayouts layouts) {
        this.keys = keys;
        this.layouts = layouts;
        layouts.add(new ServerLayouts.Part(this::save, layout -> keys.setPinnedKeys(layout.pinnedKeys())));
    }

    /** Servers that are not saved share one layout, in which the keys of one of them have no place. */
    private Layout save(Layout layout) {
        return layout.withPinnedKeys(layouts.profile().isPresent() ? keys.pinnedKeys() : List.of());
    }

    void toggle() {
        selected().ifPresent(keys::togglePin);
    }

    MenuItem menuItem() {
        MenuItem item = new MenuItem(title());
        item.setOnAction(_ -> toggle());
        item.disableProperty().bind(keys.selectedKeyProperty().isNull());
        item.parentPopupProperty().flatMap(Window::showingProperty).addListener((_, _, _) -> item.setText(title()));
        return item;
    }

    /** Returns the button for the details. Call {@link #refresh} to keep it current. */
    Node button() {
        return button;
    }

    void refresh() {
        button.setAccessibleText(title());
        button.getTooltip().setText(title());
        ((FontIcon) button.getGraphic()).setIconCode(isPinned() ? MaterialDesignP.PIN_OFF : MaterialDesignP.PIN);
    }

    private boolean isPinned() {
        return selected().filter(keys.pinnedKeys()::contains).isPresent();
    }

    PaletteCommand command() {
        return new PaletteCommand(
                title(), Shortcut.PIN.text(), selected().isEmpty() ? texts.text("off.none") : "", this::toggle);
    }

    private String title() {
        return texts.text(isPinned() ? "action.unpin" : "action.pin");
    }

    private Optional<Key> selected() {
        return Optional.ofNullable(keys.selectedKeyProperty().get());
    }
}
