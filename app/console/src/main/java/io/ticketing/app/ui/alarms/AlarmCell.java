package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.LiveCell;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.words.Texts;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A part of an alarm. */
final class AlarmCell extends LiveCell<AlarmRow> {
    private final AlarmColumn column;
    private final Texts texts;
    private final AlarmWords words;
    private final Node going = Icons.of(MaterialDesignB.BELL_RING, "mark-alarm");
    private final Node over = Icons.of(MaterialDesignC.CHECK);

    AlarmCell(AlarmColumn column, Texts texts, AlarmWords words, LiveCells cells) {
        super(cells, column.styleClass());
        this.column = column;
        this.texts = texts;
        this.words = words;
    }

    @Override
    protected void render(AlarmRow row, long nowNanos) {
        Alarm alarm = row.alarm();
        if (column == AlarmColumn.STATE) {
            setGraphic(alarm.stands() ? going : over);
        }
        text(text(alarm, nowNanos));
    }

    private String text(Alarm alarm, long nowNanos) {
        return switch (column) {
            case STATE -> alarm.stands() ? texts.text("state.going") : texts.text("state.over");
            case ABOUT -> words.about(alarm);
            case WORST -> words.worst(alarm);
            case THRESHOLD -> alarm.threshold().text();
            case STARTED -> words.when(alarm.start(), nowNanos);
            case ENDED -> alarm.end().map(end -> words.when(end, nowNanos)).orElse("");
            case LASTED -> words.lasted(alarm, nowNanos);
        };
    }
}
