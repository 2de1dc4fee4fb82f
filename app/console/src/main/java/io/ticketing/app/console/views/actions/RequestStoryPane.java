package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.views.actions.requests.FrameLine;
import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.value.ObservableDoubleValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Tells what became of one request, with a line for each step. Its bytes are one click away. */
final class RequestStoryPane extends VBox {
    private final Texts texts = Texts.forPackageOf(RequestStoryPane.class);
    private final RequestStory story;
    private final Supplier<List<RequestStory.Step>> circumstances;
    private final ObservableDoubleValue width;
    private final VBox lines = Panes.column("request-story", 2);
    private final VBox bytes = Panes.column("request-bytes", 0);
    private final CheckBox showBytes = new CheckBox(texts.text("bytes"));
    private List<RequestStory.Step> shownSteps = List.of();
    private List<RequestEntry.Frame> shownFrames = List.of();

    /**
     * Creates the pane.
     *
     * @param circumstances what has happened to the cluster, of which the story tells the part that its request has met
     * @param width the width of the pane's container
     */
    RequestStoryPane(RequestStory story, Supplier<List<RequestStory.Step>> circumstances, ObservableDoubleValue width) {
        super(8);
        this.story = story;
        this.circumstances = circumstances;
        this.width = width;
        showBytes.setId("request-show-bytes");
        showBytes.managedProperty().bind(showBytes.visibleProperty());
        getChildren().addAll(bytes, lines);
        bytes.managedProperty().bind(showBytes.selectedProperty());
        showBytes.setMinWidth(USE_PREF_SIZE);
    }

    /** Returns the switch for the bytes, which must stand where a story that grows cannot move it. */
    Node bytesSwitch() {
        return showBytes;
    }

    /** Returns the steps that are shown, each on a line that begins with its time. */
    Stream<String> lines(ClockMapping now) {
        return shownSteps.stream().map(step -> String.join("  ", timeOf(step, now), step.sentence()));
    }

    private static String timeOf(RequestStory.Step step, ClockMapping now) {
        return Formats.timeOfDay(now.wallMillisAt(step.atNanos()));
    }

    /** Shows the request, and changes nothing unless it has. */
    void show(Optional<RequestEntry> request, ClockMapping now) {
        List<RequestStory.Step> steps =
                request.map(entry -> stepsOf(entry, now)).orElse(List.of());
        replaceTail(lines, shownSteps, steps, step -> lineOf(step, now));
        shownSteps = steps;
        List<RequestEntry.Frame> all = request.map(RequestEntry::frames).orElse(List.of());
        showBytes.setVisible(!all.isEmpty());
        List<RequestEntry.Frame> frames = showBytes.isSelected() ? all : List.of();
        replaceTail(bytes, shownFrames, frames, frame -> new FrameLine(frame, width));
        shownFrames = frames;
    }

    private List<RequestStory.Step> stepsOf(RequestEntry entry, ClockMapping now) {
        List<RequestStory.Step> own = story.of(entry, now);
        long endNanos = own.isEmpty() || entry.isRunning() || entry.isHeldAt(now.nowNanos())
                ? now.nowNanos()
                : own.getLast().atNanos();
        Stream<RequestStory.Step> met = circumstances.get().stream()
                .filter(step -> step.atNanos() >= entry.startedNanos() && step.atNanos() <= endNanos);
        return Stream.concat(own.stream(), met)
                .sorted(Comparator.comparingLong(RequestStory.Step::atNanos))
                .toList();
    }

    /** Without a leader, the last lines change twenty times a second. */
    private static <T> void replaceTail(VBox box, List<T> before, List<T> now, Function<T, Node> nodeOf) {
        int same = 0;
        while (same < before.size() && same < now.size() && before.get(same).equals(now.get(same))) {
            same++;
        }
        if (same < before.size() || same < now.size()) {
            box.getChildren().remove(same, before.size());
            box.getChildren()
                    .addAll(now.subList(same, now.size()).stream().map(nodeOf).toList());
        }
    }

    private static HBox lineOf(RequestStory.Step step, ClockMapping now) {
        return new HBox(
                12, Labels.uncut(timeOf(step, now), "mono", "muted"), Labels.paragraph(step.sentence(), "story-step"));
    }
}
