package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.KeyFacts;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Lists the hosts whose latest requests for the key were turned away. It takes no space without any. */
final class TurnedAwayList extends VBox {
    private static final int MAX_HOSTS = 8;

    private final Texts texts;
    private final NameLookup lookup;
    private final VBox list = new VBox();
    private final Label rest = Labels.paragraph("", "hint");
    private final List<Row> rows = new ArrayList<>();

    TurnedAwayList(Texts texts, NameLookup lookup) {
        this.texts = texts;
        this.lookup = lookup;
        setId("turned-away");
        getChildren().addAll(Labels.title(texts.text("turned")), list, rest);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void show(List<KeyFacts.TurnedAway> hosts, ClockMapping now) {
        int count = Math.min(hosts.size(), MAX_HOSTS);
        while (rows.size() < count) {
            rows.add(new Row());
        }
        for (int index = 0; index < count; index++) {
            rows.get(index).show(hosts.get(index), now);
        }
        ItemLists.update(list.getChildren(), List.copyOf(rows.subList(0, count)));
        rest.setText(hosts.size() > count ? texts.text("queue.more", Formats.count(hosts.size() - count)) : "");
        setVisible(count > 0);
    }

    private final class Row extends VBox {
        private final HostLink who = new HostLink(Labels.CUT_IN_MIDDLE);
        private final Label times = Labels.paragraph("", "muted", "turned-times");

        Row() {

            getChildren().addAll(who.node(), times);
        }

        void show(KeyFacts.TurnedAway host, ClockMapping now) {
            who.show(host.host().isEmpty() ? texts.text("turned.unknown") : lookup.client(host.host()), host.host());
            times.setText(texts.text(
                    host.refusedTries() == 0 ? "turned.failed" : host.failures() == 0 ? "turned.tries" : "turned.both",
                    Formats.count(host.failures()),
                    Formats.count(host.refusedTries()),
                    Formats.clockTime(now.wallMillisAt(host.sinceNanos()))));
        }
    }
}
