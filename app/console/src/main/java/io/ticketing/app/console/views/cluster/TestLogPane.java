package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.drills.byhand.TestLog;
import io.ticketing.app.drills.byhand.TestRecord;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Lists the newest steps of the test below its chart, newest first. The test's page has them all. */
final class TestLogPane extends VBox {
    private static final int MAX_LINES = 60;

    private Map<TestLog.Line, Node> rows = Map.of();

    TestLogPane() {
        setId("test-log");
    }

    void show(Optional<TestRecord> test) {
        Map<TestLog.Line, Node> next = new LinkedHashMap<>();
        test.ifPresent(record -> TestLog.of(record).reversed().stream()
                .limit(MAX_LINES)
                .forEach(line -> next.put(
                        line, Objects.requireNonNullElseGet(rows.get(line), () -> rowOf(line, record.now())))));
        rows = next;
        getChildren().retainAll(next.values());
        List<Node> wanted = List.copyOf(next.values());
        for (int index = 0; index < wanted.size(); index++) {
            if (index == getChildren().size() || !getChildren().get(index).equals(wanted.get(index))) {
                getChildren().remove(wanted.get(index));
                getChildren().add(index, wanted.get(index));
            }
        }
    }

    private static Node rowOf(TestLog.Line line, ClockMapping now) {
        return new HBox(
                12,
                Labels.uncut(Formats.timeOfDay(now.wallMillisAt(line.atNanos())), "mono", "muted"),
                Labels.of(line.subject(), "log-subject", Labels.CUT_IN_MIDDLE),
                Labels.paragraph(line.sentence(), line.kind() == TestLog.Kind.FAULT ? "log-fault" : "plain"));
    }
}
