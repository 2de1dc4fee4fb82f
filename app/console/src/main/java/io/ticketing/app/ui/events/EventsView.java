package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.table.EventColumns;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Inputs;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.Toolbar;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import javafx.beans.property.StringProperty;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The live list of events, with the newest at the bottom. It can be paused, filtered and copied. */
public final class EventsView extends BorderPane {
    private final Texts texts = Texts.forPackageOf(EventsView.class);
    private final EventsViewModel model;
    private final EventTable table;
    private boolean followDue;
    private final ToggleButton pause = new ToggleButton(texts.text("pause"), Icons.of(MaterialDesignP.PAUSE));

    public EventsView(EventsViewModel model) {
        this.model = model;
        this.table = new EventTable(EventColumns.LIVE, model.shown());
        getStyleClass().add("events-view");
        setTop(bar());
        setCenter(table());
        model.shown().addListener((ListChangeListener<EventLine>) _ -> {
            followDue = true;
            requestLayout();
        });
    }

    private Toolbar bar() {
        Label title = Labels.title(texts.text("title"));
        title.setMinWidth(0);
        TextField filter = textFilter(texts, model.filterProperty());
        return new Toolbar(title, filter, rowButton(), heldBack(), pauseButton(), copyButton(), clearButton());
    }

    /**
     * Creates a filter field. It is bound in both directions, because several lists share one filter and a one-way
     * binding would make only the newest field work.
     */
    static TextField textFilter(Texts texts, StringProperty text) {
        TextField filter = Inputs.filter("event-filter", texts.text("prompt"));
        filter.textProperty().bindBidirectional(text);

        return filter;
    }

    private Label heldBack() {
        Label heldBack = Labels.of("", "held-back");
        Retranslation.bind(
                heldBack.textProperty(),
                () -> model.heldBackProperty().get() == 0
                        ? ""
                        : texts.text(
                                "held", Formats.count(model.heldBackProperty().get())),
                model.heldBackProperty());
        return heldBack;
    }

    /**
     * Creates the button that shows which rule of the specification (such as A4) the list is filtered by. A click
     * removes that filter.
     */
    private Button rowButton() {
        Button all = Buttons.of("event-row", "", MaterialDesignC.CLOSE, () -> model.rowProperty()
                .set(null));
        all.visibleProperty().bind(model.rowProperty().isNotNull());
        all.managedProperty().bind(all.visibleProperty());
        Retranslation.bind(
                all.textProperty(),
                () -> texts.text("only", String.valueOf(model.rowProperty().get())),
                model.rowProperty());
        return all;
    }

    private ToggleButton pauseButton() {
        pause.setMinWidth(USE_PREF_SIZE);
        pause.setId("pause-events");
        pause.selectedProperty().bindBidirectional(model.pausedProperty());
        Retranslation.bind(
                pause.textProperty(),
                () -> texts.text(model.pausedProperty().get() ? "resume" : "pause"),
                model.pausedProperty());
        return pause;
    }

    private Button copyButton() {
        return Buttons.of("events-copy", texts.text("copy"), MaterialDesignC.CONTENT_COPY, table::copySelected);
    }

    private Button clearButton() {
        return Buttons.of("events-clear", texts.text("clear"), MaterialDesignT.TRASH_CAN_OUTLINE, model::clear);
    }

    private Region table() {
        table.setPlaceholder(new EmptyView(MaterialDesignT.TIMELINE_CLOCK_OUTLINE, texts, "empty"));
        // Otherwise the table demands the height of its placeholder, and takes that space from the bar above.
        table.setMinHeight(0);
        table.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.SPACE) {
                model.pausedProperty().set(!model.pausedProperty().get());
                event.consume();
            }
        });
        return table;
    }

    /** Scrolls after the layout, because the table must have seen the list's change before it can scroll to the end. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (followDue) {
            followDue = false;
            followNewest();
        }
    }

    /** Scrolls to the newest event, unless the list is paused or a row is selected. */
    private void followNewest() {
        if (!model.pausedProperty().get()
                && table.getSelectionModel().isEmpty()
                && !model.shown().isEmpty()) {
            table.scrollTo(model.shown().size() - 1);
        }
    }
}
