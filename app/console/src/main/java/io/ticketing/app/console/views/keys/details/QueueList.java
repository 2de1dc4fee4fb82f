package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ObservedWaiter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/**
 * Lists the wait queue grouped by client, starting at the front of the queue. For a long queue it shows the first
 * clients and the number of remaining waiters.
 */
final class QueueList extends VBox {
    private static final int MAX_CLIENTS = 50;

    private final Texts texts;
    private final NameLookup lookup;
    private final VBox list = Panes.column("queue", 0);
    private final Label rest = Labels.paragraph("", "muted");
    private final List<WaiterRow> rows = new ArrayList<>();
    private List<ObservedWaiter> waiters = List.of();
    private List<List<ObservedWaiter>> clients = List.of();

    QueueList(Texts texts, NameLookup lookup) {
        this.texts = texts;
        this.lookup = lookup;
        getStyleClass().add("queue");
        getChildren().addAll(list, rest);
    }

    void show(List<ObservedWaiter> next, int inAll, Predicate<ObservedWaiter> isLowerBound, ClockMapping now) {
        if (!next.equals(waiters)) {
            waiters = next;
            clients = ClientSnapshot.group(next).stream().limit(MAX_CLIENTS).toList();
            while (rows.size() < clients.size()) {
                rows.add(new WaiterRow(texts, lookup));
            }
            int kept = Math.min(clients.size(), list.getChildren().size());
            list.getChildren().remove(kept, list.getChildren().size());
            list.getChildren().addAll(rows.subList(kept, clients.size()));
        }
        for (int i = 0; i < clients.size(); i++) {
            rows.get(i).show(clients.get(i), waiters, isLowerBound, now);
        }
        int hidden = inAll - clients.stream().mapToInt(List::size).sum();
        rest.setText(hidden > 0 && !clients.isEmpty() ? texts.text("queue.more", Formats.count(hidden)) : "");
    }
}
