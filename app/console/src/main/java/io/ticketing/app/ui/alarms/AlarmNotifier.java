package io.ticketing.app.ui.alarms;

import io.ticketing.app.names.Names;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;

/** Lets alarms be noticed whatever view is open: a badge with their number, and a notice now and then. */
public final class AlarmNotifier {
    private final AlarmNotices notices = new AlarmNotices();
    private final AlarmWords words = new AlarmWords();
    private final Alarms alarms;
    private final Names names;
    private final BooleanSupplier isQuiet;
    private final Consumer<String> tell;
    private final Texts texts = Texts.beside(AlarmNotifier.class);
    private final Button badge;

    /**
     * Rings for these alarms.
     *
     * @param isQuiet whether nobody wants to be told
     * @param tell says a line outside the view
     * @param open leads to the alarms
     */
    public AlarmNotifier(Alarms alarms, Names names, BooleanSupplier isQuiet, Consumer<String> tell, Runnable open) {
        this.alarms = alarms;
        this.names = names;
        this.isQuiet = isQuiet;
        this.tell = tell;
        this.badge = Buttons.badge("alarm-badge", texts.text("badge.hint"), MaterialDesignB.BELL_RING, open);
    }

    /** Their number, out of the way while there are none. */
    public Node badge() {
        return badge;
    }

    /** Shows and says what is new. */
    public void tick(long nowNanos) {
        AlarmsSnapshot now = alarms.newest();
        int count = now.standing();
        badge.setText(count == 0 ? "" : texts.text("badge", Formats.count(count)));
        List<Alarm> due = notices.due(now, nowNanos);
        if (!due.isEmpty() && !isQuiet.getAsBoolean()) {
            tell.accept(words.notice(due, names));
        }
    }
}
