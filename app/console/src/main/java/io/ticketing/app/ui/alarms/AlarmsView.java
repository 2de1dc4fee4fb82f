package io.ticketing.app.ui.alarms;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;

/** What is wrong, and since when? The alarms, and what they start at. */
public final class AlarmsView extends BorderPane {
    private final Texts texts = Texts.beside(AlarmsView.class);
    private final AlarmsViewModel model;
    private final ThresholdsForm form;
    private final ThresholdsStrip strip;
    private final AlarmsTable table;
    private final Label leftOut = new Label();
    private final EmptyView empty;

    /**
     * The view.
     *
     * @param open leads to what an alarm is about
     * @param connect what the button of the empty view does
     */
    public AlarmsView(
            AlarmsViewModel model, ThresholdsForm form, LongSupplier nanoTime, Consumer<Alarm> open, Runnable connect) {
        this.model = model;
        this.form = form;
        this.strip = new ThresholdsStrip(form);
        this.table = new AlarmsTable(model, nanoTime, texts, open);
        this.empty = new EmptyView(MaterialDesignB.BELL_OUTLINE, texts.text("empty.button"), connect);
        getStyleClass().add("alarms-view");
        Label title = new Label(texts.text("title"));
        title.getStyleClass().add("strip-title");
        leftOut.getStyleClass().add("warning-text");
        FlowPane bar = new FlowPane(12, 6, title, leftOut);
        bar.getStyleClass().add("filter-bar");
        bar.setAlignment(Pos.CENTER_LEFT);
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        setTop(new VBox(bar, strip));
        setCenter(table);
        explain(false);
    }

    /** The alarms as they are shown, to be exported. */
    public List<Exportable> exports() {
        return List.of(new Exportable.Table(
                "alarms",
                () -> AlarmSheet.of(model.shown().stream().map(AlarmRow::alarm).toList())));
    }

    /** Shows what happened since the last frame. */
    public void accept(Frame frame) {
        form.accept(frame);
        strip.show(form.target());
        explain(form.target().isPresent());
    }

    private void explain(boolean isConnected) {
        String why = isConnected ? "calm" : "none";
        empty.say(texts.text("empty." + why + ".title"), texts.text("empty." + why + ".text"));
    }

    /** Lets alarms come, go and last. */
    public void tick(long nowNanos) {
        form.follow();
        table.tick(nowNanos);
        leftOut.setText(leftOut());
    }

    private String leftOut() {
        int more = model.newest().more();
        long missed = model.newest().missedEvents();
        if (more > 0) {
            return texts.text("more", Formats.count(more));
        }
        return missed > 0 ? texts.text("missed", Formats.count(missed)) : "";
    }
}
