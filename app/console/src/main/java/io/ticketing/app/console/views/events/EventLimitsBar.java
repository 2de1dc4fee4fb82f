package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Settings.EventLimits;
import java.time.ZoneId;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;

/** Lets the user choose how many events are kept in memory and on disk, and shows the time zone of their times. */
final class EventLimitsBar extends Toolbar {
    private final Texts texts;
    private final Label now = Labels.of("", "hint");
    private EventLimits chosen;

    /**
     * Creates the bar.
     *
     * @param changes receives the new limits after each change
     */
    EventLimitsBar(Texts texts, EventLimits first, Consumer<EventLimits> changes) {
        this.texts = texts;
        this.chosen = first;
        getStyleClass().add("event-limits");
        now.setId("events-now");
        Label zone = Labels.of("", "hint");
        Retranslation.bind(
                zone.textProperty(),
                () -> texts.text("kept.zone", ZoneId.systemDefault().getId()));
        ComboBox<Integer> memory = Inputs.list(
                "events-kept-memory",
                EventLimits.EVENTS,
                first.events(),
                count -> texts.text("kept.events", Formats.count(count)));
        memory.valueProperty().addListener((_, _, next) -> change(was -> was.withEvents(next), changes));
        ComboBox<Integer> disk = Inputs.list("events-kept-disk", EventLimits.MEBIBYTES, first.mebibytes(), this::size);
        disk.valueProperty().addListener((_, _, next) -> change(was -> was.withMebibytes(next), changes));
        getChildren().addAll(label("memory", memory), memory, label("disk", disk), disk, Panes.spacer(), now, zone);
    }

    private void change(UnaryOperator<EventLimits> change, Consumer<EventLimits> changes) {
        chosen = change.apply(chosen);
        changes.accept(chosen);
    }

    private String size(int mebibytes) {
        return mebibytes == 0
                ? texts.text("kept.nothing")
                : texts.text("kept.size", Formats.size(mebibytes * 1024L * 1024));
    }

    private Label label(String name, ComboBox<Integer> box) {
        return Labels.forControl(texts.text("kept." + name), box, "hint");
    }

    /** Shows how many events are in memory and how many were dropped. */
    void show(RecentEvents recent) {
        String there = Formats.count(recent.size());
        String said = recent.dropped() == 0
                ? texts.text("kept.now", there)
                : texts.text("kept.dropped", there, Formats.count(recent.dropped()));
        now.setText(said);
    }
}
