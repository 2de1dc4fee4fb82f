package io.ticketing.app.ui.events;

import io.ticketing.app.settings.Settings.EventLimits;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.ui.kit.ListWords;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/** How many events are kept, in memory and on disk, and in which zone their times are. */
final class KeptBar extends FlowPane {
    private final Texts texts;
    private final Label now = new Label();
    private EventLimits chosen;

    /** @param changes told each choice */
    KeptBar(Texts texts, EventLimits first, Consumer<EventLimits> changes) {
        super(8, 6);
        this.texts = texts;
        this.chosen = first;
        getStyleClass().add("filter-bar");
        setAlignment(Pos.CENTER_LEFT);
        now.setId("events-now");
        now.getStyleClass().add("hint");
        Label zone = new Label();
        zone.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> texts.text("kept.zone", ZoneId.systemDefault().getId()), Languages.spoken()));
        zone.getStyleClass().add("hint");
        ComboBox<Integer> memory = box("memory", EventLimits.EVENTS, first.events(), count -> Formats.count(count));
        memory.valueProperty().addListener((_, _, next) -> change(was -> was.withEvents(next), changes));
        ComboBox<Integer> disk = box("disk", EventLimits.MEBIBYTES, first.mebibytes(), this::size);
        disk.valueProperty().addListener((_, _, next) -> change(was -> was.withMebibytes(next), changes));
        getChildren().addAll(label("memory", memory), memory, now, label("disk", disk), disk, zone);
    }

    private void change(UnaryOperator<EventLimits> change, Consumer<EventLimits> changes) {
        chosen = change.apply(chosen);
        changes.accept(chosen);
    }

    private String size(int mebibytes) {
        return mebibytes == 0 ? texts.text("kept.nothing") : texts.text("kept.size", Formats.count(mebibytes));
    }

    private Label label(String name, ComboBox<Integer> box) {
        Label label = new Label(texts.text("kept." + name));
        label.setLabelFor(box);
        return label;
    }

    private static ComboBox<Integer> box(
            String name, List<Integer> values, int first, Function<Integer, String> words) {
        ComboBox<Integer> box = new ComboBox<>();
        box.setId("events-kept-" + name);
        box.getItems().setAll(values);
        box.setValue(first);
        box.setConverter(new ListWords<>(words));
        return box;
    }

    /** Says how many there are. */
    void show(RecentEvents ring) {
        String there = Formats.count(ring.size());
        String said = ring.dropped() == 0
                ? texts.text("kept.now", there)
                : texts.text("kept.dropped", there, Formats.count(ring.dropped()));
        if (!said.equals(now.getText())) {
            now.setText(said);
        }
    }
}
