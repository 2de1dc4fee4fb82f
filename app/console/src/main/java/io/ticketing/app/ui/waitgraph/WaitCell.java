package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.WaitLink;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.LiveCell;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.words.Formats;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** A part of a link. */
final class WaitCell extends LiveCell<WaitLink> {
    private final WaitColumn column;
    private final WaitWords words;
    private final WaitGraphViewModel model;
    private final Node alarm = Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");

    WaitCell(WaitColumn column, WaitWords words, WaitGraphViewModel model, LiveCells cells) {
        super(cells, column.styleClass());
        this.column = column;
        this.words = words;
        this.model = model;
    }

    @Override
    protected void render(WaitLink link, long nowNanos) {
        if (column == WaitColumn.MARK) {
            setGraphic(model.isOnCycle(link) ? alarm : null);
        } else {
            text(text(link, nowNanos));
        }
    }

    private String text(WaitLink link, long nowNanos) {
        return switch (column) {
            case MARK -> "";
            case WAITER -> words.party(link.waiter());
            case SINCE -> words.since(link, nowNanos);
            case WAITS -> Formats.count(link.waits());
            case KEY -> words.key(link);
            case HOLDER -> words.party(link.holder());
            case TOKEN -> Formats.unsigned(link.fencingToken());
            case LEASE -> words.leaseEnds(link, nowNanos);
        };
    }
}
