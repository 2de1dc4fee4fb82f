package io.ticketing.app.ui.matrix;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.ui.events.EventsView;
import io.ticketing.app.ui.events.EventsViewModel;
import io.ticketing.app.ui.kit.Choice;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;

/** Which row fired? The tables lit by what the server does, or by a scenario on a table of its own. */
public final class MatrixView extends BorderPane implements View {
    private static final long LIT_NANOS = 700_000_000L;
    // As often as an explanation can be read at all; under load every frame would bring another one.
    private static final long SHOW_EVERY_NANOS = 250_000_000L;

    private final Texts texts = Texts.beside(MatrixView.class);
    private final MatrixViewModel live;
    private final EventsViewModel events;
    private final MatrixGrid grid = new MatrixGrid(this::clicked);
    private final ExchangePane exchange = new ExchangePane();
    private final EventsView eventList;
    private final ScenarioPane scenarios;
    private final OwnStepsPane ownSteps;
    private final Label missed = Labels.of("", "hint");
    private final ObjectProperty<Mode> mode = new SimpleObjectProperty<>(Mode.LIVE);
    private final SplitPane center = new SplitPane();
    private final Map<MatrixRow, Long> litUntilNanos = new EnumMap<>(MatrixRow.class);
    private final Set<MatrixRow> firedSinceTick = EnumSet.noneOf(MatrixRow.class);

    private boolean changed;
    private long nextShowNanos = Long.MIN_VALUE;

    /** Where what lights the rows comes from. */
    enum Mode {
        LIVE,
        SCENARIOS,
        OWN
    }

    /** The view; a click on a row filters {@code events}. */
    public MatrixView(MatrixViewModel live, EventsViewModel events, ScenarioShelf shelf) {
        this.live = live;
        this.events = events;
        this.eventList = new EventsView(events);
        this.scenarios =
                new ScenarioPane(new ScenarioViewModel(shelf.chosenProperty().get()), shelf, this::storyChanged);
        this.ownSteps = new OwnStepsPane(new ScenarioViewModel(Scenario.open()), this::storyChanged);
        getStyleClass().add("matrix-view");
        setTop(bar());
        center.setOrientation(Orientation.HORIZONTAL);
        setCenter(center);
        events.rowProperty().addListener((_, _, row) -> {
            if (isLive()) {
                grid.choose(row);
                showLiveExchange();
            }
        });
        mode.addListener(_ -> showMode());
        showMode();
        Retranslation.whenDone(this, this::showAgain);
    }

    private Node bar() {
        Choice<Mode> modes = new Choice<>("matrix", one -> texts.text("mode." + one), mode);
        missed.visibleProperty().bind(mode.isEqualTo(Mode.LIVE));
        return Panes.bar(Labels.title(texts.text("title")), modes, Panes.spacer(), missed);
    }

    private boolean isLive() {
        return mode.get() == Mode.LIVE;
    }

    private StoryPane story() {
        return mode.get() == Mode.OWN ? ownSteps : scenarios;
    }

    private void showMode() {
        ScrollPane table = Panes.scrolling(grid);
        table.getStyleClass().add("matrix-scroll");
        SplitPane left = Panes.split(0.62, table, isLive() ? eventList : exchange);
        center.getItems().setAll(left, isLive() ? exchange : story());
        center.setDividerPositions(0.64);
        grid.light(List.of());
        if (isLive()) {
            showLive();
        } else {
            story().refresh();
            showStory();
        }
    }

    /** In a language just chosen; also what is not part of the mode. */
    private void showAgain() {
        List.of(eventList, scenarios, ownSteps, exchange).forEach(Retranslation::of);
        if (isLive()) {
            showLive();
            showLiveExchange();
        } else {
            story().refresh();
            showStory();
        }
    }

    /** Also a file that was read late, when something else is shown. */
    private void storyChanged() {
        if (!isLive()) {
            showStory();
        }
    }

    private void showStory() {
        ScenarioViewModel story = story().model;
        grid.clearCounts();
        grid.choose(null);
        grid.light(story.fired());
        List<Exchange> exchanges = story.exchanges();
        if (exchanges.isEmpty()) {
            exchange.say(texts.text(story.reports().isEmpty() ? "exchange.begin." + mode.get() : "exchange.quiet"));
        } else {
            exchange.show(exchanges);
        }
    }

    private void showLive() {
        changed = false;
        for (MatrixRow row : MatrixRow.values()) {
            grid.count(row, live.count(row));
        }
        grid.choose(events.rowProperty().get());
        missed.setText(live.missed() == 0 ? "" : texts.text("missed", Formats.count(live.missed())));
        if (!events.pausedProperty().get()) {
            showLiveExchange();
        }
    }

    /** Of the chosen row, or of the one that fired last. */
    private void showLiveExchange() {
        Optional<MatrixRow> row =
                Optional.ofNullable(events.rowProperty().get()).or(live::newest);
        row.flatMap(live::lastOf)
                .ifPresentOrElse(last -> exchange.show(List.of(last)), () -> exchange.say(texts.text("exchange.none")));
    }

    private void clicked(MatrixRow row) {
        if (isLive()) {
            events.rowProperty().set(row == events.rowProperty().get() ? null : row);
        } else {
            story().clicked(row);
        }
    }

    /** Takes what happened since the last frame; {@link #tick} shows it. */
    @Override
    public void accept(Frame frame) {
        live.accept(frame);
        firedSinceTick.addAll(live.fired());
        changed |=
                frame.newServer() || frame.missedEvents() > 0 || !frame.events().isEmpty();
    }

    /** Shows what changed, lets lit rows go dark, and scenarios play on. Called while the view is shown. */
    @Override
    public void tick(long nowNanos) {
        firedSinceTick.forEach(row -> litUntilNanos.put(row, nowNanos + LIT_NANOS));
        firedSinceTick.clear();
        litUntilNanos.values().removeIf(until -> until < nowNanos);
        if (isLive()) {
            grid.light(litUntilNanos.keySet());
            if (changed && nowNanos >= nextShowNanos) {
                nextShowNanos = nowNanos + SHOW_EVERY_NANOS;
                showLive();
            }
        } else {
            story().tick(nowNanos);
        }
    }
}
