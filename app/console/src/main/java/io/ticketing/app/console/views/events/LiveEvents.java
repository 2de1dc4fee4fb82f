package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * The table of the events in memory, and the controls that belong to it. The table follows the newest row, unless it is
 * paused or the user is working with it. Use this class only on the JavaFX thread.
 */
final class LiveEvents extends BorderPane {
    private final Texts texts = Texts.forPackageOf(LiveEvents.class);
    private final EventsViewModel model;
    private final ObservableBooleanValue raw;
    private final EventList requests;
    private final EventList rawEvents;
    private final EventPane pane;
    private final GapNote gaps;

    /** Runs for a second after the user has pointed, typed or scrolled in the table. */
    private final PauseTransition interaction = new PauseTransition(Duration.seconds(1));

    private long nowNanos;
    private long shownFrames;
    private boolean isFollowDue;

    LiveEvents(EventsViewModel model, boolean canGoBack) {
        this.model = model;
        this.raw = model.rawProperty();
        this.gaps = new GapNote(canGoBack);
        this.requests = model.newList(false);
        this.rawEvents = model.newList(true);
        this.pane = new EventPane(raw, this::createTable, model::reasonOf);
        setMinSize(0, 0);
        setCenter(pane);
        setBottom(gaps.node());
        pane.showTable();
        raw.addListener((_, _, _) -> updateIfShown());
        model.form().filterProperty().addListener((_, _, _) -> updateIfShown());
        model.pausedProperty().addListener((_, _, isPaused) -> {
            if (!isPaused) {
                showNewest();
            }
        });
    }

    private EventTable createTable(boolean isRaw) {
        EventTable table = isRaw
                ? EventTable.ofRawEvents(rawEvents.rows())
                : EventTable.ofRequests(
                        requests.rows(),
                        model.resumedWaits(),
                        model::isLowerBound,
                        model::isStillHeld,
                        () -> model.knownUntilNanos(nowNanos));
        EmptyView empty = new EmptyView(MaterialDesignF.FORMAT_LIST_BULLETED, texts, "empty");
        model.form()
                .filterProperty()
                .subscribe(_ -> empty.showMessage(model.form().isEmpty() ? "empty" : "unmatched"));
        table.setPlaceholder(empty);
        if (!isRaw) {
            table.rowState("stale", row -> !row.isMarker() && row.outcome().isOpen() && !model.isLive());
        }
        table.onInteraction(interaction::playFromStart);
        table.addEventFilter(ScrollEvent.SCROLL, _ -> interaction.playFromStart());
        table.addEventFilter(MouseEvent.MOUSE_DRAGGED, _ -> interaction.playFromStart());
        table.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (Shortcut.PAUSE.matches(event)) {
                model.pausedProperty().set(!model.pausedProperty().get());
                event.consume();
            }
        });
        table.getItems().subscribe(() -> {
            isFollowDue = true;
            requestLayout();
        });
        return table;
    }

    /**
     * Creates the button that appears while the table does not follow the newest row, because a row is selected or new
     * ones are held back. A click shows the newest rows.
     */
    Button heldBackButton() {
        Button button = Buttons.of("events-held-back", "", MaterialDesignA.ARROW_DOWN, () -> {
            model.pausedProperty().set(false);
            showNewest();
        });
        Retranslation.bind(
                button.textProperty(),
                this::heldBackText,
                raw,
                pane.selectedProperty(),
                requests.heldBackProperty(),
                rawEvents.heldBackProperty());
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    private String heldBackText() {
        long heldBack = list().heldBackProperty().get();
        if (heldBack > 0) {
            return texts.text("held.back", Formats.count(heldBack));
        }
        return pane.selectedProperty().get() ? texts.text("follow") : "";
    }

    ToggleButton pauseButton() {
        FontIcon icon = Icons.of(MaterialDesignP.PAUSE);
        ToggleButton pause = new ToggleButton("", icon);
        pause.setId("pause-events");
        pause.setTooltip(new Tooltip());
        pause.selectedProperty().bindBidirectional(model.pausedProperty());
        pause.selectedProperty()
                .subscribe(isPaused -> icon.setIconCode(isPaused ? MaterialDesignP.PLAY : MaterialDesignP.PAUSE));
        Retranslation.bind(
                pause.accessibleTextProperty(),
                () -> texts.text(pause.isSelected() ? "resume" : "pause"),
                pause.selectedProperty());
        pause.getTooltip().textProperty().bind(pause.accessibleTextProperty());
        return pause;
    }

    Button clearButton() {
        return Buttons.icon("events-clear", texts.text("clear"), MaterialDesignT.TRASH_CAN_OUTLINE, () -> {
            model.clear();
            updateIfShown();
        });
    }

    void copySelected() {
        pane.table().copySelected();
    }

    private EventList list() {
        return raw.get() ? rawEvents : requests;
    }

    private void showNewest() {
        pane.deselect();
        interaction.stop();
        updateIfShown();
    }

    private void updateIfShown() {
        if (getScene() != null) {
            tick(nowNanos);
        }
    }

    /** Takes in the new events, and redraws the rows that have changed. */
    void tick(long tickNanos) {
        nowNanos = tickNanos;
        gaps.show(model.gaps());
        if (list().update(nowNanos, isInUse()) || shownFrames != model.frames()) {
            shownFrames = model.frames();
            pane.table().render(model.knownUntilNanos(nowNanos));
            pane.showDetails();
        }
        if (isFollowDue && !isInUse()) {
            requestLayout();
        }
    }

    private boolean isInUse() {
        return pane.hasSelection() || interaction.getStatus() == Animation.Status.RUNNING;
    }

    /** Scrolls after the layout, because the table must have seen the list's change before it can scroll to the end. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (isFollowDue && !isInUse()) {
            isFollowDue = false;
            pane.table().scrollTo(Math.max(0, list().rows().size() - 1));
        }
    }
}
