package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Button;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * Shows the pinned keys whose rows have scrolled away. It lies below the table, so that no row moves when it appears.
 * Use it only on the JavaFX thread.
 */
final class PinnedBar extends Toolbar {
    /** More keys would wrap into lines that take the table's room. */
    private static final int MAX_KEYS = 4;

    private final Texts texts = Texts.forPackageOf(PinnedBar.class);
    private final CutColumn cuts = new CutColumn();
    private final KeysViewModel model;
    private final List<Button> buttons = new ArrayList<>();
    private List<KeyRow> rows = List.of();

    PinnedBar(KeysViewModel model) {
        this.model = model;
        setId("pinned-keys");
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows the pinned keys among the given number of rows that are hidden above the table's edge. */
    void show(int rowsAbove, long nowNanos) {
        rows = model.shown().stream()
                .limit(Math.min(rowsAbove, model.pinnedKeys().size()))
                .filter(row -> row.isPinned)
                .toList();
        setVisible(!rows.isEmpty());
        int count = Math.min(rows.size(), MAX_KEYS + 1);
        while (buttons.size() > count) {
            getChildren().remove(buttons.removeLast());
        }
        while (buttons.size() < count) {
            addButton(buttons.size());
        }
        for (int i = 0; i < count; i++) {
            boolean isRest = i == MAX_KEYS && rows.size() > count;
            buttons.get(i)
                    .setText(isRest ? texts.text("pin.more", rows.size() - MAX_KEYS) : describe(rows.get(i), nowNanos));
        }
    }

    private void addButton(int index) {
        Button button = new Button("", Icons.of(MaterialDesignP.PIN));
        button.setMnemonicParsing(false);
        button.setOnAction(_ -> model.reveal(rows.get(index).key()));
        cuts.add(button);
        buttons.add(button);
        getChildren().add(button);
    }

    private String describe(KeyRow row, long nowNanos) {
        KeyStatus status = row.status(nowNanos);
        boolean isUnknown = !model.state().link().isLive()
                || (status == KeyStatus.RESERVED && model.state().nodes().isRelay());
        int waiters = isUnknown || row.isGone() ? 0 : row.state().waiters();
        return texts.text(
                waiters == 0 ? "pin.key" : "pin.key.queue",
                MissingLetters.escaped(KeyText.escaped(row.key())),
                texts.text(isUnknown ? "status.unknown" : "status." + status),
                Formats.count(waiters));
    }
}
