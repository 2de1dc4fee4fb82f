package io.ticketing.app.ui.status;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.ServerFacts;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/**
 * The bar at the bottom of the window, which shows the age of the data, the connections, the changes per second, the
 * round-trip time and the clock offset.
 */
public final class ConsoleStatusBar extends HBox {
    private static final long LARGE_OFFSET_MILLIS = 60_000;

    private final Texts texts = Texts.forPackageOf(ConsoleStatusBar.class);
    private final LinkFormatter formatter = new LinkFormatter();
    private final Label client = new Label();
    private final StatisticsLabel statistics = new StatisticsLabel();
    private final Label largeOffset = Labels.uncut("", "warning-text");

    /** Creates an empty bar with the given button at its end. */
    public ConsoleStatusBar(Node button) {
        getStyleClass().add("console-status");
        largeOffset.setTooltip(new Tooltip());
        getChildren().addAll(client, statistics, largeOffset, button);
    }

    /** Shows the state at the given time. */
    public void show(ConsoleState state, long nowNanos) {
        client.setText(formatter.client(state.client()));
        ServerFacts facts = state.facts();
        List<String> known = new ArrayList<>();
        if (facts.asOfNanos() != 0) {
            known.add(texts.text("age", ConnectionBar.age(state, nowNanos)));
            known.add(texts.text("connections", Formats.count(facts.figures().getConnections())));
            known.add(texts.text("changes", Formats.count(Math.round(facts.changesPerSecond()))));
        }
        long apartMillis = Math.abs(facts.wallOffsetMillis());
        boolean isLarge = apartMillis > LARGE_OFFSET_MILLIS;
        String offset = texts.text("offset", Formats.count(facts.wallOffsetMillis()));
        if (facts.roundTripNanos() != 0) {
            known.add(texts.text("roundtrip", Formats.millis(facts.roundTripNanos())));
            if (!isLarge) {
                known.add(offset);
            }
        }
        statistics.show(known);
        largeOffset.setText(isLarge ? offset : "");
        largeOffset
                .getTooltip()
                .setText(isLarge ? texts.text("offset.large", Formats.seconds(apartMillis * 1_000_000L)) : "");
    }
}
