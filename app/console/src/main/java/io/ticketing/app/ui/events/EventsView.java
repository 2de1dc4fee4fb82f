package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.table.EventColumns;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import javafx.beans.binding.Bindings;
import javafx.beans.property.StringProperty;
import javafx.collections.ListChangeListener;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.controlsfx.control.textfield.CustomTextField;
import org.controlsfx.control.textfield.TextFields;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The live list of events: newest at the bottom, can be paused, filtered and copied. */
public final class EventsView extends BorderPane {
    private final Texts texts = Texts.beside(EventsView.class);
    private final EventsViewModel model;
    private final EventTable table;
    private boolean followDue;
    private final ToggleButton pause =
            new ToggleButton(texts.text("pause"), Icons.of(MaterialDesignP.PAUSE, "button-icon"));

    /** The view of this model. */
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

    private HBox bar() {
        Label title = new Label(texts.text("title"));
        title.getStyleClass().add("strip-title");
        title.setMinWidth(0);
        TextField filter = textFilter(texts, model.filterProperty());
        HBox bar = new HBox(8, title, filter, rowButton(), heldBack(), pauseButton(), copyButton(), clearButton());
        bar.getChildren().stream().filter(ButtonBase.class::isInstance).forEach(button -> ((ButtonBase) button)
                .setMinWidth(Region.USE_PREF_SIZE));
        bar.getStyleClass().add("filter-bar");
        bar.setAlignment(Pos.CENTER_LEFT);
        return bar;
    }

    /** Several lists show one filter; a one-way binding would leave all fields but the newest without effect. */
    static TextField textFilter(Texts texts, StringProperty text) {
        CustomTextField filter = (CustomTextField) TextFields.createClearableTextField();
        filter.setId("event-filter");
        filter.setPromptText(texts.text("prompt"));
        filter.setAccessibleText(texts.text("prompt"));
        filter.setLeft(Icons.of(MaterialDesignM.MAGNIFY, "filter-icon"));
        filter.textProperty().bindBidirectional(text);
        HBox.setHgrow(filter, Priority.ALWAYS);
        Ems.minWidth(filter, 90);
        return filter;
    }

    private Label heldBack() {
        Label heldBack = new Label();
        heldBack.getStyleClass().add("held-back");
        heldBack.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> model.heldBackProperty().get() == 0
                                ? ""
                                : texts.text(
                                        "held",
                                        Formats.count(model.heldBackProperty().get())),
                        model.heldBackProperty(),
                        Languages.spoken()));
        return heldBack;
    }

    /** Says which row alone is shown; a click shows all again. */
    private Button rowButton() {
        Button all = new Button("", Icons.of(MaterialDesignC.CLOSE, "button-icon"));
        all.setId("event-row");
        all.setOnAction(_ -> model.rowProperty().set(null));
        all.visibleProperty().bind(model.rowProperty().isNotNull());
        all.managedProperty().bind(all.visibleProperty());
        all.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> texts.text(
                                "only", String.valueOf(model.rowProperty().get())),
                        model.rowProperty(),
                        Languages.spoken()));
        return all;
    }

    private ToggleButton pauseButton() {
        pause.setId("pause-events");
        pause.selectedProperty().bindBidirectional(model.pausedProperty());
        pause.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> texts.text(model.pausedProperty().get() ? "resume" : "pause"),
                        model.pausedProperty(),
                        Languages.spoken()));
        return pause;
    }

    private Button copyButton() {
        Button copy = new Button(texts.text("copy"), Icons.of(MaterialDesignC.CONTENT_COPY, "button-icon"));
        copy.setOnAction(_ -> table.copySelected());
        return copy;
    }

    private Button clearButton() {
        Button clear = new Button(texts.text("clear"), Icons.of(MaterialDesignT.TRASH_CAN_OUTLINE, "button-icon"));
        clear.setOnAction(_ -> model.clear());
        return clear;
    }

    private Region table() {
        EmptyView empty = new EmptyView(MaterialDesignT.TIMELINE_CLOCK_OUTLINE, "", () -> {});
        empty.say(texts.text("empty.title"), texts.text("empty.text"));
        table.setPlaceholder(empty);
        // Otherwise it wants the height of what it shows when empty, and takes it from the bar above.
        table.setMinHeight(0);
        table.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.SPACE) {
                model.pausedProperty().set(!model.pausedProperty().get());
                event.consume();
            }
        });
        return table;
    }

    /** The table must have seen the list's change before it can scroll to its end. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (followDue) {
            followDue = false;
            followNewest();
        }
    }

    /** Stays at the bottom when the list grew, unless somebody reads. */
    private void followNewest() {
        if (!model.pausedProperty().get()
                && table.getSelectionModel().isEmpty()
                && !model.shown().isEmpty()) {
            table.scrollTo(model.shown().size() - 1);
        }
    }
}
