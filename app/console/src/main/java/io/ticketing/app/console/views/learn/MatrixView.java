package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.events.EventsView;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.learn.stage.Room;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;

/** Shows the tables of the specification's rules, and highlights each rule when the connected server applies it. */
final class MatrixView extends BorderPane implements View {
    private static final long LIT_NANOS = 700_000_000L;
    // The minimum time between two explanations. Under load, every batch of events would otherwise bring a new one, too
    // fast to read.
    private static final long SHOW_EVERY_NANOS = 250_000_000L;

    private final Texts texts = Texts.forPackageOf(MatrixView.class);
    private final MatrixViewModel live = new MatrixViewModel();
    private final EventsViewModel events;
    private final EventsView eventsPane;
    private final MatrixGrid grid;
    private final ExchangePane exchange = new ExchangePane();

    private final Label missed = Labels.paragraph("", "hint", "matrix-missed");
    private final Map<MatrixRow, Long> litUntilNanos = new EnumMap<>(MatrixRow.class);
    private final Set<MatrixRow> firedSinceTick = EnumSet.noneOf(MatrixRow.class);

    private final BooleanBinding isCramped;

    private boolean changed = true;
    private long nextShowNanos = Long.MIN_VALUE;

    /** Creates the view. A click on a rule filters {@code events} by that rule, and its button calls {@code play}. */
    MatrixView(EventsViewModel events, Consumer<MatrixRow> play) {
        this.grid = new MatrixGrid(this::clicked, Optional.of(play));
        this.isCramped = Room.isCramped(this, grid.gauge());
        this.events = events;
        this.eventsPane = EventsView.ofRawEvents(events);
        SplitPane explanation = Panes.split(0.55, exchange, eventsPane);
        SplitPane sides = new SplitPane(Panes.scrolling(grid), explanation);
        isCramped.subscribe(cramped -> {
            grid.fold(cramped);
            // Both together would show neither a whole explanation nor a single event.
            explanation.getItems().remove(eventsPane);
            if (!cramped) {
                explanation.getItems().add(eventsPane);
                explanation.setDividerPositions(0.55);
            }
            sides.setDividerPositions(cramped ? 0.5 : 0.38);
        });
        setCenter(sides);
        setBottom(missed);
        events.rowProperty().addListener((_, _, row) -> {
            grid.choose(row);
            showLiveExchange();
        });
        Retranslation.onLanguageChange(this, () -> {
            showLive();
            showLiveExchange();
        });
    }

    BooleanBinding isCramped() {
        return isCramped;
    }

    private void showLive() {
        changed = false;
        for (MatrixRow row : MatrixRow.values()) {
            grid.count(row, live.count(row));
        }
        grid.choose(events.rowProperty().get());
        missed.setText(live.missed() == 0 ? texts.text("counted") : texts.text("missed", Formats.count(live.missed())));
        if (!events.pausedProperty().get()) {
            showLiveExchange();
        }
    }

    /** Explains the chosen rule of the specification or, if none is chosen, the rule that the server applied last. */
    private void showLiveExchange() {
        Optional<MatrixRow> row =
                Optional.ofNullable(events.rowProperty().get()).or(live::newest);
        row.flatMap(live::lastOf)
                .ifPresentOrElse(
                        last -> exchange.show(List.of(last)), () -> exchange.showMessage(texts.text("exchange.none")));
    }

    private void clicked(MatrixRow row) {
        events.rowProperty().set(row == events.rowProperty().get() ? null : row);
    }

    /** Counts the events that have arrived since the previous call. {@link #tick} shows the result. */
    @Override
    public void accept(Frame frame) {
        live.accept(frame);
        firedSinceTick.addAll(live.fired());
        changed |=
                frame.newServer() || frame.missedEvents() > 0 || !frame.events().isEmpty();
    }

    /** Shows the changes and turns off expired highlights. It is called while the view is shown. */
    @Override
    public void tick(long nowNanos) {
        eventsPane.tick(nowNanos);
        firedSinceTick.forEach(row -> litUntilNanos.put(row, nowNanos + LIT_NANOS));
        firedSinceTick.clear();
        litUntilNanos.values().removeIf(until -> until < nowNanos);
        grid.highlight(litUntilNanos.keySet());
        if (changed && nowNanos >= nextShowNanos) {
            nextShowNanos = nowNanos + SHOW_EVERY_NANOS;
            showLive();
        }
    }
}
