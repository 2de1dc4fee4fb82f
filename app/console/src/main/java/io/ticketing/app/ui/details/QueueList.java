package io.ticketing.app.ui.details;

import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedWaiter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The wait queue in order, the head first; of a long one the beginning, and how many more wait. */
final class QueueList extends VBox {
    private static final int SHOWN = 50;

    private final Texts texts;
    private final VBox list = Panes.column("queue", 0);
    private final Label rest = Labels.wrapped("", "muted");
    private final List<WaiterRow> rows = new ArrayList<>();
    private List<ObservedWaiter> waiters = List.of();
    private int inAll = -1;

    QueueList(Texts texts) {
        this.texts = texts;
        getStyleClass().add("queue");
        rest.managedProperty().bind(rest.visibleProperty());
        getChildren().addAll(list, rest);
        Retranslation.whenDone(this, () -> {
            inAll = -1;
            rows.clear();
        });
    }

    void show(List<ObservedWaiter> next, int nextInAll, long nowNanos) {
        if (nextInAll != inAll || !next.equals(waiters)) {
            waiters = next;
            inAll = nextInAll;
            lay();
        }
        rows.forEach(row -> row.tick(nowNanos));
    }

    /** Most of a long queue moves up by one place: rows go on with their waiters. */
    private void lay() {
        List<ObservedWaiter> shown = waiters.subList(0, Math.min(SHOWN, waiters.size()));
        Iterator<WaiterRow> before = List.copyOf(rows).iterator();
        rows.clear();
        for (ObservedWaiter waiter : shown) {
            rows.add(rowOf(waiter, before));
        }
        for (int i = 0; i < shown.size(); i++) {
            rows.get(i).update(i + 1, shown.get(i));
        }
        list.getChildren().retainAll(rows);
        list.getChildren().addAll(rows.subList(list.getChildren().size(), rows.size()));
        sayWhatIsNotShown();
    }

    /** The next one of before that is this waiter's; those that are passed on the way have left. */
    private WaiterRow rowOf(ObservedWaiter waiter, Iterator<WaiterRow> before) {
        while (before.hasNext()) {
            WaiterRow row = before.next();
            if (row.isOf(waiter)) {
                return row;
            }
        }
        return new WaiterRow(texts, waiter);
    }

    private void sayWhatIsNotShown() {
        int hidden = inAll - rows.size();
        rest.setText(inAll == 0 ? texts.text("queue.none") : texts.text("queue.more", Formats.count(hidden)));
        rest.setVisible(inAll == 0 || hidden > 0);
    }
}
