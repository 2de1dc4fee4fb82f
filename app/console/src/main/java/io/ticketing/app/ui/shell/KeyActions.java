package io.ticketing.app.ui.shell;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.names.Names;
import io.ticketing.app.release.Holders;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.forcerelease.ForceRelease;
import io.ticketing.app.ui.forcerelease.ForceReleaseDialog;
import io.ticketing.app.ui.keys.KeyRow;
import io.ticketing.app.ui.keys.KeysViewModel;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.palette.PaletteCommand;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/**
 * What can be done with the selected key. An action that is off says why; when the selected key vanishes its actions go
 * off, and never pass to a neighbour.
 */
final class KeyActions {
    private final Texts texts = Texts.beside(KeyActions.class);
    private final KeysViewModel keys;
    private final Names names;
    private final Supplier<ConsoleState> state;
    private final Consumer<Intent> intents;
    private final Consumer<Optional<Key>> prepareAcquire;
    private final Supplier<@Nullable Window> window;
    private final ReadOnlyStringWrapper releaseOff = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper forceOff = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper acquireOff = new ReadOnlyStringWrapper("");
    /** Whether a recording is shown: what is over cannot be changed. */
    private final boolean isPast;

    private @Nullable ForceReleaseDialog dialog;
    private Optional<Target> dialogTarget = Optional.empty();

    KeyActions(
            KeysViewModel keys,
            Supplier<ConsoleState> state,
            Consumer<Intent> intents,
            Consumer<Optional<Key>> prepareAcquire,
            Supplier<@Nullable Window> window,
            Names names,
            boolean isPast) {
        this.names = names;
        this.isPast = isPast;
        this.keys = keys;
        this.state = state;
        this.intents = intents;
        this.prepareAcquire = prepareAcquire;
        this.window = window;
        keys.selectedKeyProperty().addListener(_ -> refresh());
        refresh();
    }

    /** Looks again what is possible, and brings an open dialog up to date. */
    void refresh() {
        Optional<KeyRow> row = selectedRow();
        String none = keys.selectedKeyProperty().get() == null ? texts.text("off.none") : "";
        String never = whyNever().orElse(none);
        acquireOff.set(never);
        String held = never.isEmpty() ? whyNotHeld(row) : never;
        boolean ours = row.map(KeyRow::isOurs).orElse(false);
        releaseOff.set(held.isEmpty() && !ours ? texts.text("off.notours") : held);
        forceOff.set(held);
        updateDialog();
    }

    private Optional<String> whyNever() {
        if (isPast) {
            return Optional.of(texts.text("off.recorded"));
        }
        return safeguards().readOnly() ? Optional.of(texts.text("off.readonly")) : Optional.empty();
    }

    private Safeguards safeguards() {
        return state.get().target().map(Target::safeguards).orElse(Safeguards.USUAL);
    }

    private boolean isLive() {
        return state.get().link().isLive();
    }

    /** Acquiring goes by nothing that is shown, so it is possible all the same. */
    private String whyNotHeld(Optional<KeyRow> row) {
        if (row.isEmpty()) {
            return texts.text("off.gone");
        }
        if (row.get().holder() == null) {
            return texts.text("off.free");
        }
        return isLive() ? "" : texts.text("off.stale");
    }

    private Optional<KeyRow> selectedRow() {
        Key selected = keys.selectedKeyProperty().get();
        return selected == null ? Optional.empty() : keys.row(selected);
    }

    /** What was seen of one server is no reason to ask another one. */
    private void updateDialog() {
        if (!state.get().target().equals(dialogTarget)) {
            closeDialog();
        }
        if (dialog != null && dialog.isShowing()) {
            dialog.update(keys.row(dialog.key()).map(KeyRow::state).orElse(null), isLive());
        }
    }

    void acquire() {
        if (acquireOff.get().isEmpty()) {
            prepareAcquire.accept(Optional.ofNullable(keys.selectedKeyProperty().get()));
        }
    }

    void release() {
        if (releaseOff.get().isEmpty()) {
            selectedRow().ifPresent(this::release);
        }
    }

    private void release(KeyRow row) {
        ObservedHolder holder = row.holder();
        if (holder != null) {
            intents.accept(new Intent.Release(row.key(), row.state().grantedKeys(), holder.fencingToken()));
        }
    }

    void forceRelease() {
        if (!forceOff.get().isEmpty() || (dialog != null && dialog.isShowing())) {
            return;
        }
        selectedRow().flatMap(row -> ForceRelease.of(row.state())).ifPresent(model -> {
            dialogTarget = state.get().target();
            dialog = new ForceReleaseDialog(model, safeguards().production(), names, window.get(), intents);
            dialog.show();
        });
    }

    /** Selects the key and asks, unless another token holds it by now. */
    void forceReleaseOf(Key key, long seenToken) {
        keys.selectedKeyProperty().set(key);
        if (selectedRow()
                .map(KeyRow::holder)
                .filter(holder -> holder.fencingToken() == seenToken)
                .isPresent()) {
            forceRelease();
        }
    }

    /** Asks whether to release exactly these keys, each with the token that it carries. */
    void forceReleaseAll(List<ObservedKey> seen) {
        if (whyNever().isPresent() || (dialog != null && dialog.isShowing())) {
            return;
        }
        askInTurn(seen.stream().flatMap(key -> ForceRelease.of(key).stream()).iterator());
    }

    private void askInTurn(Iterator<ForceRelease> rest) {
        if (rest.hasNext()) {
            dialogTarget = state.get().target();
            dialog = new ForceReleaseDialog(rest.next(), safeguards().production(), names, window.get(), intent -> {
                intents.accept(intent);
                askInTurn(rest);
            });
            dialog.show();
        }
    }

    /** Asks whether to release all keys that the holder of this key holds. */
    void forceReleaseClientOf(ObservedKey key) {
        ObservedHolder holder = key.holder();
        if (holder != null) {
            keys.collect(
                    other -> other.holder() != null && Holders.isSameClient(holder, other.holder()),
                    this::forceReleaseAll);
        }
    }

    /** Closes an open dialog without releasing. */
    void closeDialog() {
        if (dialog != null && dialog.isShowing()) {
            dialog.close();
        }
    }

    List<MenuItem> menuItems() {
        return List.of(
                item("action.acquire", acquireOff, this::acquire),
                item("action.release", releaseOff, this::release),
                item("action.force", forceOff, this::forceRelease));
    }

    private MenuItem item(String name, ReadOnlyStringWrapper off, Runnable action) {
        MenuItem item = new MenuItem(texts.text(name));
        item.disableProperty().bind(off.isNotEmpty());
        item.setOnAction(_ -> action.run());
        return item;
    }

    /** For the palette. */
    List<PaletteCommand> commands() {
        return List.of(
                command("action.acquire", "A", acquireOff, this::acquire),
                command("action.release", "R", releaseOff, this::release),
                command("action.force", "F", forceOff, this::forceRelease));
    }

    private PaletteCommand command(String name, String shortcut, ReadOnlyStringWrapper off, Runnable action) {
        return new PaletteCommand(texts.text(name), shortcut, off.get(), action);
    }

    List<Node> buttons() {
        Node force = button("action.force", MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE, forceOff, this::forceRelease);
        force.lookupAll(".button").forEach(node -> node.getStyleClass().add("danger-button"));
        return List.of(
                button("action.acquire", MaterialDesignL.LOCK_PLUS_OUTLINE, acquireOff, this::acquire),
                button("action.release", MaterialDesignL.LOCK_OPEN_OUTLINE, releaseOff, this::release),
                force);
    }

    /** The hint hangs on the place of the button, since a disabled button shows none. */
    private Node button(String name, Ikon icon, ReadOnlyStringWrapper off, Runnable action) {
        Button button = new Button(texts.text(name), Icons.of(icon));
        button.setId(name.replace('.', '-'));
        button.disableProperty().bind(off.isNotEmpty());
        button.setOnAction(_ -> action.run());
        button.accessibleHelpProperty().bind(off);
        button.setMinWidth(0);
        StackPane place = new StackPane(button);
        Tooltip why = new Tooltip();
        why.textProperty().bind(off);
        off.addListener((_, _, reason) -> install(place, why, !reason.isEmpty()));
        install(place, why, !off.get().isEmpty());
        return place;
    }

    private static void install(Node place, Tooltip why, boolean wanted) {
        if (wanted) {
            Tooltip.install(place, why);
        } else {
            Tooltip.uninstall(place, why);
        }
    }
}
