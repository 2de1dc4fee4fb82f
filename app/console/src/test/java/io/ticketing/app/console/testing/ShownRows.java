package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Reads tables and rows of figures as a user does. Call it on any thread. */
public final class ShownRows {
    private static final Pattern DURATION =
            Pattern.compile("(?=[\\d.]+ (?:min|s)\\b)(?:(\\d+) min)? ?(?:([\\d.]+) s)?");

    private static final int MAX_BARS = 10;

    private ShownRows() {}

    /** Returns the visible rows of a table, each as its texts by the id of their column. */
    public static List<Map<String, String>> of(Node window, String table) {
        return onFx(() -> {
            Map<Integer, Map<String, String>> rows = new TreeMap<>();
            for (Node node : window.lookupAll("#" + table + " .table-cell")) {
                if (node instanceof TableCell<?, ?> cell
                        && !cell.isEmpty()
                        && cell.getParent().isVisible()) {
                    rows.computeIfAbsent(cell.getIndex(), _ -> new HashMap<>())
                            .put(cell.getTableColumn().getId(), textOf(cell));
                }
            }
            return List.copyOf(rows.values());
        });
    }

    /** A figure that can have a usual value below it is a label within its cell. */
    private static String textOf(TableCell<?, ?> cell) {
        return cell.getText() == null && cell.lookup(".label") instanceof Label figure
                ? figure.getText()
                : cell.getText();
    }

    /** Steps to the newest bar of the timeline and back with the keyboard, and returns what it says of the open waits. */
    public static List<String> openWaitsInTimeline(Node window) {
        return onFx(() -> {
            Set<String> lines = new HashSet<>();
            for (KeyCode arrow : List.of(KeyCode.RIGHT, KeyCode.LEFT)) {
                for (int step = 0; step < MAX_BARS; step++) {
                    window.lookup("#timeline-canvas")
                            .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", arrow, true, false, false, false));
                    lines.add(((Label) window.lookup("#timeline-summary")).getText());
                }
            }
            return lines.stream()
                    .filter(line -> line.contains("waited") && line.contains("in progress"))
                    .toList();
        });
    }

    /** Returns the values of the first row of figures with this id, by their labels. */
    public static Map<String, String> figures(Node window, String id) {
        return onFx(() -> Stream.ofNullable(window.lookup("#" + id))
                .flatMap(row -> row.lookupAll(".figure-label").stream())
                .map(Label.class::cast)
                .collect(Collectors.toMap(Label::getText, label -> ((Label) label.getLabelFor()).getText())));
    }

    /** Reads the first duration in a text of the window or the terminal. */
    public static double seconds(String shown) {
        Matcher age = DURATION.matcher(shown.replace('\u00a0', ' '));
        assertThat(age.find()).as("a duration in '%s'", shown).isTrue();
        return (age.group(1) == null ? 0 : 60 * Integer.parseInt(age.group(1)))
                + (age.group(2) == null ? 0 : Double.parseDouble(age.group(2)));
    }
}
