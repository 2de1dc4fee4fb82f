package io.ticketing.app.ui.details;

import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedWaiter;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/** One place in the queue, whose times move. */
final class WaiterRow extends HBox {
    private static final long LONGER_THAN_ANY_WAIT_NANOS = 70_000 * 1_000_000_000L;

    private final Texts texts;
    private final Label place = Labels.of("", "place");
    private final Label waited = Labels.uncut("", "figure");
    private final Label left = Labels.uncut("", "muted");
    private ObservedWaiter waiter;

    WaiterRow(Texts texts, ObservedWaiter waiter) {
        super(8);
        this.texts = texts;
        this.waiter = waiter;
        getStyleClass().add("waiter-row");
        left.setTooltip(new Tooltip(texts.text("queue.lease", Formats.leaseSeconds(waiter.leaseMillis()))));
        getChildren().addAll(place, who(), Panes.spacer(), waited, left);
    }

    /** Whether this is the same one, whose place and times may be others by now. */
    boolean isOf(ObservedWaiter other) {
        return waiter.connection() == other.connection()
                && waiter.owner() == other.owner()
                && waiter.leaseMillis() == other.leaseMillis();
    }

    void update(int position, ObservedWaiter now) {
        place.setText(Integer.toString(position));
        waiter = now;
    }

    private Label who() {
        Label who = new Label(waiter.address() + " " + Formats.shortOwner(waiter.owner()));
        who.setMinWidth(0);
        who.setTooltip(new Tooltip(texts.text("queue.hint", Formats.unsigned(waiter.owner()), waiter.address())));
        return who;
    }

    void tick(long nowNanos) {
        waited.setText(texts.text("queue.waited", Formats.seconds(nowNanos - waiter.queuedNanos())));
        left.setText(leftWords(waiter.waitEndsNanos() - nowNanos));
    }

    private String leftWords(long leftNanos) {
        return leftNanos > LONGER_THAN_ANY_WAIT_NANOS
                ? texts.text("queue.left.forever")
                : texts.text("queue.left", Formats.seconds(leftNanos));
    }
}
