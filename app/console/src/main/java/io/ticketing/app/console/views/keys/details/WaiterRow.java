package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedWaiter;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Shows one client in the queue, with the position and times of its first request. The tooltip lists the client's
 * requests.
 */
final class WaiterRow extends HBox {
    private static final long LONGER_THAN_ANY_WAIT_NANOS = 70_000 * 1_000_000_000L;
    private static final int MAX_HINTED = 20;
    private static final char NO_BREAK_SPACE = '\u00a0';

    private final Texts texts;
    private final NameLookup lookup;
    private final Label positionLabel = Labels.uncut("", "place");
    private final HostLink who = new HostLink(Labels.CUT_IN_MIDDLE);
    private final Label requests = Labels.uncut("", "strip-title");
    private final Label times = Labels.paragraph("", "muted", "waiter-times");
    private final Tooltip hint = new Tooltip();

    WaiterRow(Texts texts, NameLookup lookup) {
        super(8);
        this.texts = texts;
        this.lookup = lookup;
        getStyleClass().add("waiter-row");
        who.node().setTooltip(hint);
        getChildren().addAll(positionLabel, new VBox(new HBox(4, who.node(), requests), times));
    }

    void show(
            List<ObservedWaiter> ofClient,
            List<ObservedWaiter> queue,
            Predicate<ObservedWaiter> isLowerBound,
            ClockMapping now) {
        ObservedWaiter first = ofClient.getFirst();
        positionLabel.setText(Integer.toString(queue.indexOf(first) + 1));
        who.show(lookup.client(first.address()), ClientId.hostOf(first.address()));
        requests.setText(ofClient.size() == 1 ? "" : "× " + ofClient.size());
        times.setText(times(first, isLowerBound.test(first), now));
        hint.setText(
                who.node().isHover()
                        ? ofClient.stream()
                                .limit(MAX_HINTED)
                                .map(waiter -> line(
                                        waiter,
                                        queue.indexOf(waiter) + 1,
                                        times(waiter, isLowerBound.test(waiter), now)))
                                .collect(Collectors.joining("\n"))
                        : who.node().getText());
    }

    private String line(ObservedWaiter waiter, int position, String ownTimes) {
        return texts.text(
                "queue.hint",
                position,
                Formats.unsigned(waiter.owner()),
                lookup.client(waiter.address()),
                Formats.duration(Duration.ofMillis(waiter.leaseMillis())),
                ownTimes);
    }

    private String times(ObservedWaiter waiter, boolean isLowerBound, ClockMapping now) {
        long leftNanos = waiter.waitEndsNanos() - now.nowNanos();
        String waited = LowerBounds.marked(Formats.seconds(now.nowNanos() - waiter.queuedNanos()), isLowerBound);
        return leftNanos > LONGER_THAN_ANY_WAIT_NANOS
                ? texts.text("queue.times.forever", waited)
                : texts.text("queue.times", waited, Formats.seconds(leftNanos).replace(' ', NO_BREAK_SPACE));
    }
}
