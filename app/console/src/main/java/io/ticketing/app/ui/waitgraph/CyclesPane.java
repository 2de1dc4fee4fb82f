package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.WaitCycle;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import java.util.List;
import javafx.collections.ListChangeListener;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/** A card for each possible deadlock; takes no place without one. */
final class CyclesPane extends ScrollPane {
    private static final double CARD_HEIGHT = 134;
    private static final double MAX_HEIGHT = 270;

    private final WaitGraphViewModel model;
    private final WaitWords words;
    private final VBox cards = Panes.column("cycle-cards", 8);

    CyclesPane(WaitGraphViewModel model, WaitWords words) {
        this.model = model;
        this.words = words;
        getStyleClass().add("cycles");
        setId("cycles");
        setContent(cards);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        managedProperty().bind(visibleProperty());
        model.cycles().addListener((ListChangeListener<WaitCycle>) _ -> show());
        Retranslation.whenDone(this, this::show);
        show();
    }

    private void show() {
        List<CycleCard> next = model.cycles().stream()
                .map(cycle -> new CycleCard(cycle, words))
                .toList();
        cards.getChildren().setAll(next);
        setVisible(!next.isEmpty());
        double height = Math.min(MAX_HEIGHT, CARD_HEIGHT * next.size());
        setMinHeight(height);
        setPrefHeight(height);
    }

    void tick(long nowNanos) {
        cards.getChildren().forEach(card -> ((CycleCard) card).tick(nowNanos));
    }
}
