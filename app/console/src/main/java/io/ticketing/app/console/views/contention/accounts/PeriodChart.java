package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.columns.Deviation;
import io.ticketing.app.operations.columns.Figure;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws one row's requests, failures, holds and waits, each as a bar for every step of the period before and of the period.
 * Steps that were not observed are hatched.
 *
 * @param pointed the step whose values head the charts instead of the highest ones
 */
record PeriodChart(PeriodReport report, PeriodRow row, OptionalInt pointed) {
    private static final Texts TEXTS = Texts.forPackageOf(PeriodChart.class);
    private static final List<Figure> FIGURES =
            List.of(Figure.REQUESTS, Figure.FAILURES, Figure.MEAN_HOLD, Figure.MEAN_WAIT);
    private static final int COLUMNS = 2;
    private static final double GAP_EMS = 2;
    private static final double LINE_EMS = 1.7;

    int steps() {
        return report.observedNanos().size();
    }

    void draw(DrawingBuilder builder) {
        double width = widthOfOne(builder.width(), builder.em());
        double height = builder.height() * COLUMNS / FIGURES.size();
        for (int index = 0; index < FIGURES.size(); index++) {
            DrawingBuilder part = builder.part(width, height, builder.em());
            draw(FIGURES.get(index), part);
            builder.put(
                    part.build(),
                    index % COLUMNS * (width + GAP_EMS * builder.em()),
                    Math.floor(Math.floorDiv(index, COLUMNS) * height));
        }
    }

    private static double widthOfOne(double width, double em) {
        return Math.floor((width - (COLUMNS - 1) * GAP_EMS * em) / COLUMNS);
    }

    /** Returns the step at a distance from the left edge of a drawing with this width. */
    int stepAt(double x, double width, double em) {
        double one = widthOfOne(width, em);
        return Math.clamp((long) (x % (one + GAP_EMS * em) / one * steps()), 0, steps() - 1);
    }

    private void draw(Figure figure, DrawingBuilder builder) {
        double line = LINE_EMS * builder.em();
        double base = Math.floor(builder.height() - 1.2 * line);
        double stepWidth = builder.width() / steps();
        double highest = highest(figure);
        String value = valueText(figure);
        double room = builder.width() - builder.widthOf(value);
        builder.text(0, line / 2, PeriodColumns.BY_PATTERN.title(figure.name()), ThemeColour.TEXT, room);
        builder.text(room, line / 2, value, pointed.isPresent() ? ThemeColour.TEXT : ThemeColour.MUTED);
        pointed.ifPresent(step -> builder.box(step * stepWidth, line, stepWidth, base - line, ThemeColour.TRACK));
        for (int step = 0; step < steps(); step++) {
            double left = Math.floor(step * stepWidth);
            double right = Math.floor((step + 1) * stepWidth);
            double amount = valueOf(figure, step).orElse(0.0);
            if (amount > 0) {
                double height = Math.max(1, Math.rint((base - line) * amount / highest));
                // The running step is paler, because its sums will still grow.
                double opacity = step == steps() - 1 ? 0.3 : 0.7;
                builder.box(
                        left, base - height, Math.max(1, right - left - 1), height, colourOf(figure, step), opacity);
            }
        }
        hatchUnobserved(builder, line, base);
        double middle = Math.floor(builder.width() / 2) - 0.5;
        builder.line(0, base + 0.5, builder.width(), base + 0.5, ThemeColour.LINE);
        builder.line(middle, line, middle, base + line * 0.8, ThemeColour.LINE);
        double half = middle - builder.em() / 2;
        builder.text(0, base + line / 2, TEXTS.text("period.before." + report.period()), ThemeColour.MUTED, half);
        builder.text(
                middle + builder.em() / 2,
                base + line / 2,
                TEXTS.text("period.last." + report.period()),
                ThemeColour.MUTED,
                half);
    }

    /** The running step has no sums during its first minute, and is not missing for that. */
    private void hatchUnobserved(DrawingBuilder builder, double top, double base) {
        double stepWidth = builder.width() / steps();
        int first = 0;
        for (int step = 0; step < steps(); step++) {
            if (isObserved(step) || step == steps() - 1) {
                if (first < step) {
                    builder.hatch(first * stepWidth, top, (step - first) * stepWidth, base - top, ThemeColour.MUTED);
                }
                first = step + 1;
            }
        }
    }

    private ThemeColour colourOf(Figure figure, int step) {
        if (step < report.period().steps()) {
            return ThemeColour.MUTED;
        }
        return PeriodColumns.BY_PATTERN.change(figure, row) == Deviation.WORSE
                ? ThemeColour.WAITING
                : ThemeColour.ACCENT;
    }

    private boolean isObserved(int step) {
        return report.observedNanos().get(step) > 0;
    }

    private Optional<Double> valueOf(Figure figure, int step) {
        return figure.valueIn(row.inStep(step));
    }

    private double highest(Figure figure) {
        return IntStream.range(0, steps())
                .mapToDouble(step -> valueOf(figure, step).orElse(0.0))
                .max()
                .orElse(0);
    }

    private String valueText(Figure figure) {
        if (pointed.isEmpty()) {
            return TEXTS.text("period.highest", figure.textOf(highest(figure)));
        }
        return isObserved(pointed.getAsInt()) ? figure.text(row.inStep(pointed.getAsInt())) : "?";
    }

    /** Says what a bar stands for, or which time the pointed one has. */
    String caption() {
        String length = Formats.duration(Duration.ofMillis(report.period().stepMillis()));
        return pointed.isEmpty()
                ? TEXTS.text("period.bar", length)
                : TEXTS.text(
                        "period.pointed",
                        length,
                        Formats.dateTime(Instant.ofEpochMilli(report.startMillisOf(pointed.getAsInt()))));
    }

    String spoken() {
        return Stream.concat(
                        Stream.of(caption()),
                        FIGURES.stream()
                                .map(figure -> String.join(
                                        " ", PeriodColumns.BY_PATTERN.title(figure.name()), valueText(figure))))
                .collect(Collectors.joining(", "));
    }
}
