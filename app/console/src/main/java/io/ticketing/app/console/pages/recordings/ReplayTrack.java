package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.output.drawing.Ticks;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.FindingMark;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.layout.Region;

/**
 * The slider of a replay, with the times of day below it and a button for each finding above it. Findings that are too
 * close together share a button, which leads to each of them in turn. Use this class only on the JavaFX thread.
 */
final class ReplayTrack extends Region {
    private static final int MAX_NAMED = 8;
    /** The room for one time, as a multiple of the height of the marks. */
    private static final double TIME_WIDTH = 6;

    private final Texts texts = Texts.forPackageOf(ReplayTrack.class);
    private final ReplayViewModel model;
    private final RecordingMetadata recorded;
    private final FindingFormatter formatter;
    private final Slider slider;
    /** An invisible time, which gives the height of the row of times and of the row of marks. */
    private final Label ruler = Labels.of("0", "hint");

    private final Label searching = Labels.of(texts.text("finding.searching"), "hint");
    private final List<Placed> times = new ArrayList<>();
    private final List<Placed> buttons = new ArrayList<>();
    private final List<Lasting> periods = new ArrayList<>();
    private List<FindingMark> marks = List.of();
    private double builtForLength = -1;

    private record Placed(Control node, double share) {}

    private record Lasting(Region node, double fromShare, double toShare) {}

    ReplayTrack(ReplayViewModel model, FindingFormatter formatter) {
        this.model = model;
        this.recorded = model.recorded();
        this.formatter = formatter;
        slider = new Slider(0, Math.max(1e-3, model.lengthSeconds()), 0);
        slider.setId("replay-slider");
        slider.setAccessibleText(texts.text("slider"));
        slider.setBlockIncrement(Math.max(0.1, model.lengthSeconds() / 100));
        slider.valueProperty().bindBidirectional(model.secondsProperty());
        slider.valueChangingProperty().addListener((_, _, isInHand) -> model.setDragging(isInHand));
        ruler.setVisible(false);
        getStyleClass().add("replay-track");
        getChildren().addAll(ruler, slider, searching);
        Retranslation.onLanguageChange(this, this::buildAgain);
    }

    /** Shows the findings once they are known. */
    void tick() {
        searching.setVisible(model.isSearchingFindings() && model.findings().isEmpty());
        if (!marks.equals(model.findings())) {
            marks = model.findings();
            buildAgain();
        }
    }

    private void buildAgain() {
        builtForLength = -1;
        requestLayout();
    }

    private double rowHeight() {
        return Math.ceil(ruler.prefHeight(-1));
    }

    @Override
    protected double computePrefHeight(double width) {
        return 2 * rowHeight() + slider.prefHeight(-1);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefWidth(double height) {
        return slider.prefWidth(-1);
    }

    @Override
    protected void layoutChildren() {
        double row = rowHeight();
        slider.resizeRelocate(0, row, getWidth(), getHeight() - 2 * row);
        Node thumb = slider.lookup(".thumb");
        double left = slider.getInsets().getLeft() + (thumb == null ? 0 : thumb.prefWidth(-1) / 2);
        double length = Math.max(1, getWidth() - 2 * left);
        searching.resizeRelocate(snapPositionX(left), 0, length, row);
        if (builtForLength != length) {
            builtForLength = length;
            build(length / row);
        }
        for (Lasting period : periods) {
            period.node()
                    .resizeRelocate(
                            snapPositionX(left + length * period.fromShare()),
                            row,
                            length * (period.toShare() - period.fromShare()),
                            2);
        }
        for (Placed button : buttons) {
            button.node().resizeRelocate(snapPositionX(left + length * button.share() - row / 2), 0, row, row);
        }
        for (Placed time : times) {
            double width = snapSizeX(time.node().prefWidth(-1));
            double x = snapPositionX(left + length * time.share());
            time.node().resizeRelocate(x, getHeight() - row, width, row);
            time.node().setVisible(x + width <= getWidth());
        }
    }

    /** Creates the times and the marks for a slider that is as long as this many marks. */
    private void build(double room) {
        times.clear();
        buttons.clear();
        periods.clear();
        long endMillis = recorded.wallMillis(recorded.endNanos());
        for (Ticks.Tick tick :
                Ticks.of(Math.max(1, endMillis - recorded.startWallMillis()), endMillis, (int) (room / TIME_WIDTH))) {
            String time = tick.isFine() ? Formats.timeOfDay(tick.wallMillis()) : Formats.clockTime(tick.wallMillis());
            times.add(new Placed(Labels.of(time, "hint", "replay-time"), tick.share()));
        }
        for (List<FindingMark> group : groups(1 / room)) {
            buttons.add(new Placed(button(group), share(group.getFirst().atNanos())));
        }
        marks.stream()
                .sorted(Comparator.comparing(FindingMark::finding, Finding.BY_HARM.reversed()))
                .forEach(mark -> periods.add(period(mark)));
        getChildren().remove(3, getChildren().size());
        periods.forEach(period -> getChildren().add(period.node()));
        Stream.concat(times.stream(), buttons.stream())
                .forEach(placed -> getChildren().add(placed.node()));
        getChildren().forEach(Node::applyCss);
    }

    private double share(long nanos) {
        return Math.clamp((nanos - recorded.startNanos()) / (double) Math.max(1, recorded.lengthNanos()), 0, 1);
    }

    private List<List<FindingMark>> groups(double minShare) {
        List<List<FindingMark>> groups = new ArrayList<>();
        for (FindingMark mark : marks) {
            if (groups.isEmpty()
                    || share(mark.atNanos()) - share(groups.getLast().getFirst().atNanos()) > minShare) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(mark);
        }
        return groups;
    }

    private Lasting period(FindingMark mark) {
        Region line = new Region();
        line.getStyleClass().add("replay-period");
        line.setMouseTransparent(true);
        SeverityStyles.mark(line, mark.finding().severity());
        return new Lasting(line, share(mark.finding().sinceNanos()), share(mark.untilNanos()));
    }

    private Button button(List<FindingMark> group) {
        Severity worst = Collections.min(
                group.stream().map(mark -> mark.finding().severity()).toList());
        Button button = Buttons.icon(
                "replay-finding-" + buttons.size(), describe(group), SeverityStyles.icon(worst), () -> showNext(group));
        button.getStyleClass().setAll("replay-finding");
        button.getGraphic().getStyleClass().add("finding-" + worst.id());
        return button;
    }

    private String describe(List<FindingMark> group) {

        Stream<String> named = group.stream()
                .limit(MAX_NAMED)
                .map(mark -> texts.text(
                        "finding",
                        Formats.clockTime(recorded.wallMillis(mark.atNanos())),
                        formatter.severity(mark.finding().severity()),
                        formatter.title(mark.finding())));
        Stream<String> others = group.size() > MAX_NAMED
                ? Stream.of(texts.text("finding.others", group.size() - MAX_NAMED))
                : Stream.empty();
        return Stream.concat(named, others).collect(Collectors.joining("\n"));
    }

    private void showNext(List<FindingMark> group) {
        long shownNanos = recorded.startNanos() + model.offsetNanos();
        model.moveTo(group.stream()
                .filter(mark -> mark.atNanos() > shownNanos)
                .findFirst()
                .orElse(group.getFirst())
                .atNanos());
    }
}
