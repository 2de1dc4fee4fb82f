package io.ticketing.app.console.views.timeline;

import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Lists the most contended keys as links to their timelines. Use it only on the JavaFX thread. */
final class KeySuggestions extends VBox {
    private final Texts texts = Texts.forPackageOf(KeySuggestions.class);
    private final CutColumn cuts = new CutColumn();
    private final NameLookup lookup;
    private final List<Line> lines = new ArrayList<>();
    private List<ContendedKey> shown = List.of();

    private record Line(HBox box, Hyperlink key, Label waiters) {}

    KeySuggestions(NameLookup lookup, Consumer<Key> open) {
        this.lookup = lookup;
        getStyleClass().addAll("card", "key-suggestions");
        getChildren().add(Labels.title(texts.text("suggestions")));
        for (int i = 0; i < ContendedKey.MAX_SUGGESTED; i++) {
            int index = i;
            Hyperlink key = new Hyperlink();
            key.setId("timeline-suggestion-" + index);
            key.setMnemonicParsing(false);
            cuts.add(key);
            key.getStyleClass().add("mono");
            key.setOnAction(_ -> open.accept(shown.get(index).key()));
            Label waiters = Labels.uncut("", "muted");
            HBox box = Panes.row(8, key, Panes.spacer(), waiters);
            box.managedProperty().bind(box.visibleProperty());
            lines.add(new Line(box, key, waiters));
            getChildren().add(box);
        }
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows the keys, unless the user is about to choose one of those that are listed. */
    void show(List<ContendedKey> keys) {
        boolean isChoosing =
                isHover() || lines.stream().anyMatch(line -> line.key().isFocusVisible());
        if (isVisible() && isChoosing) {
            return;
        }
        shown = keys;
        setVisible(!keys.isEmpty());
        for (int i = 0; i < lines.size(); i++) {
            lines.get(i).box().setVisible(i < keys.size());
            if (i < keys.size()) {
                fill(lines.get(i), keys.get(i));
            }
        }
    }

    private void fill(Line line, ContendedKey key) {
        line.key().setText(lookup.key(key.key()));
        line.waiters()
                .setText(
                        key.waiters() == 0
                                ? texts.text("suggestions.earlier")
                                : texts.text("suggestions.waiters", key.waiters()));
    }
}
