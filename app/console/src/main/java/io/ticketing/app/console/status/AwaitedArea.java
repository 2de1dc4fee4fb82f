package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.analysis.free.FreeWatches;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;

/**
 * Shows what the console waits for to become free: a chip in the status bar, which opens a list above that bar. Both take
 * no space while it waits for nothing. Use this class only on the JavaFX thread.
 */
public final class AwaitedArea {
    private final Texts texts = Texts.forPackageOf(AwaitedArea.class);
    private final ToggleButton chip = new ToggleButton("", Icons.of(MaterialDesignB.BELL_RING_OUTLINE));
    private final VBox rows = new VBox();
    private final ScrollPane list = Panes.scrolling(rows);
    private final Map<FreeWatches.Watch, Line> lines = new HashMap<>();
    private FreeNotifier notifier;

    private final class Line extends HBox {
        private final FreeWatches.Watch watch;
        private final Hyperlink name;
        private final Label why = Labels.of("", "muted", Labels.CUT_AT_END);
        private final Button cancel;

        Line(FreeWatches.Watch watch) {
            this.watch = watch;
            name = Links.to("", watch::subject);
            name.getStyleClass().add(Labels.CUT_IN_MIDDLE);
            // A line moves up when the one above it ends.
            cancel = ClickGuard.protect(
                    Buttons.of("awaited-cancel", texts.text("free.cancel"), () -> notifier.cancel(watch.subject())));
            why.setPrefWidth(0);
            why.setMaxWidth(Double.MAX_VALUE);
            setHgrow(why, Priority.ALWAYS);
            getStyleClass().add("awaited-line");
            getChildren().addAll(name, why, cancel);
        }

        void refresh() {
            name.setText(notifier.nameOf(watch.subject()));
            why.setText(watch.availability().text());
            cancel.setAccessibleHelp(name.getText());
        }
    }

    public AwaitedArea(FreeNotifier notifier) {
        this.notifier = notifier;
        chip.setId("awaited-toggle");
        chip.setMinWidth(Region.USE_PREF_SIZE);
        chip.setTooltip(new Tooltip(texts.text("free.list")));
        chip.visibleProperty().bind(chip.textProperty().isNotEmpty());
        chip.managedProperty().bind(chip.visibleProperty());
        list.setId("awaited");
        list.setAccessibleText(texts.text("free.list"));
        list.visibleProperty().bind(chip.selectedProperty());
        list.managedProperty().bind(list.visibleProperty());
        rows.getStyleClass().add("notice-rows");
        List.of(chip, list).forEach(part -> part.addEventHandler(KeyEvent.KEY_PRESSED, this::closeOnEscape));
    }

    private void closeOnEscape(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE && chip.isSelected()) {
            chip.setSelected(false);
            chip.requestFocus();
            event.consume();
        }
    }

    /** Shows the watches of another window, which go on while this one shows the past. */
    public void follow(FreeNotifier other) {
        notifier = other;
    }

    public Node chip() {
        return chip;
    }

    public Node list() {
        return list;
    }

    public void tick() {
        List<FreeWatches.Watch> all = notifier.all();
        chip.setText(all.isEmpty() ? "" : texts.text("free.chip", Formats.count(all.size())));
        chip.setSelected(chip.isSelected() && !all.isEmpty());
        lines.keySet().retainAll(all);
        ItemLists.update(
                rows.getChildren(),
                all.stream()
                        .<Node>map(watch -> lines.computeIfAbsent(watch, Line::new))
                        .toList());
        if (chip.isSelected()) {
            lines.values().forEach(Line::refresh);
        }
    }
}
