package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/** Shows a card for each wait cycle, and takes no space if there is none. Use it only on the JavaFX thread. */
public final class CyclesPane extends ScrollPane implements View {
    private final InsightSource source;
    private final Supplier<Diagnosis> diagnosis;
    private final WaitGraphFormatter formatter;

    private final Optional<ObjLongConsumer<Key>> forceRelease;
    private final VBox column = Panes.column("cycle-cards", 8);

    /**
     * A card is kept for as long as its cycle lasts. Otherwise it could be replaced between a mouse press and its
     * release.
     */
    private final Map<List<Long>, CycleCard> cards = new LinkedHashMap<>();

    private boolean mayRelease;

    /**
     * Creates the pane.
     *
     * @param forceRelease asks whether to release a key that the given token holds; empty where nothing can be released
     */
    public CyclesPane(
            InsightSource source,
            Supplier<Diagnosis> diagnosis,
            NameLookup lookup,
            Optional<ObjLongConsumer<Key>> forceRelease) {

        this.source = source;
        this.diagnosis = diagnosis;
        this.formatter = new WaitGraphFormatter(Texts.forPackageOf(CyclesPane.class), lookup);

        this.forceRelease = forceRelease;
        getStyleClass().add("cycles");
        setId("cycles");
        setContent(column);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.onLanguageChange(this, cards::clear);
    }

    @Override
    public void accept(Frame frame) {
        mayRelease = forceRelease.isPresent() && allowsRelease(frame.state());
    }

    /** Returns whether current data is arriving from the server and the server is not marked as read-only. */
    public static boolean allowsRelease(ConsoleState state) {
        return state.link().isLive() && !state.safeguards().readOnly();
    }

    @Override
    public void tick(long nowNanos) {
        List<WaitCycle> cycles = source.newest().graph().cycles();
        cards.keySet().retainAll(cycles.stream().map(WaitCycle::identity).toList());
        cycles.forEach(cycle -> cards.computeIfAbsent(cycle.identity(), _ -> card(cycle))
                .tick(nowNanos, CycleFindings.deadlockOf(cycle, diagnosis.get()), mayRelease));
        ItemLists.update(column.getChildren(), List.copyOf(cards.values()));
        setVisible(!cards.isEmpty());
        // A scroll pane does not compute its content's height for its actual width.
        setPrefHeight(Math.ceil(column.prefHeight(getWidth() > 0 ? getWidth() : -1)) + 2);
    }

    private CycleCard card(WaitCycle cycle) {
        return new CycleCard(
                cycle,
                formatter,
                link -> forceRelease.ifPresent(
                        ask -> ask.accept(link.key(), link.grant().fencingToken())));
    }
}
