package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Lists the longest queues until the diagnosis can say what they mean. */
final class QueuesCard extends VBox {
    private static final int MAX_LINES = 5;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.forPackageOf(QueuesCard.class);
    private final StandingQueues queues = new StandingQueues();
    private final Consumer<Set<Key>> watchQueues;
    private final Label more = Labels.of("", "hint");
    private final List<LinkedParagraph> lines = Stream.generate(() -> new LinkedParagraph("queue-line"))
            .limit(MAX_LINES)
            .toList();
    private Set<Key> watched = Set.of();
    private long shownSecond;

    QueuesCard(Consumer<Set<Key>> watchQueues) {
        this.watchQueues = watchQueues;
        setId("overview-queues");
        getStyleClass().addAll("card", "queues-card");
        getChildren().add(Labels.of(texts.text("queue.title"), "finding-title"));
        getChildren().addAll(lines);
        getChildren().add(more);
        more.managedProperty().bind(more.textProperty().isNotEmpty());
        managedProperty().bind(visibleProperty());
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
    }

    void accept(Frame frame) {
        queues.accept(frame);
    }

    /** Changes the lines once a second at most, so that they can be read and clicked. */
    void show(OverviewSnapshot snapshot, long nowNanos) {
        boolean isNeeded = snapshot.awaitsFindings();
        long second = Math.floorDiv(nowNanos, SECOND);
        if (isNeeded == isVisible() && (!isNeeded || second == shownSecond)) {
            return;
        }
        shownSecond = second;
        List<ReportedKey> standing = isNeeded ? queues.at(nowNanos) : List.of();
        List<ReportedKey> listed = StandingQueues.longest(standing, MAX_LINES);
        for (int at = 0; at < MAX_LINES; at++) {
            lines.get(at)
                    .show(
                            at < listed.size()
                                    ? queues.describe(listed.get(at), snapshot.lookup(), nowNanos)
                                    : LinkedText.EMPTY);
        }
        int unlisted = standing.size() - listed.size();
        more.setText(unlisted == 0 ? "" : texts.text("queue.more", Formats.count(unlisted)));
        setVisible(!listed.isEmpty());
        watch(listed.stream().map(ReportedKey::key).collect(Collectors.toSet()));
    }

    private void watch(Set<Key> keys) {
        if (!keys.equals(watched)) {
            watched = keys;
            watchQueues.accept(keys);
        }
    }
}
