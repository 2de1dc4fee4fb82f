package io.ticketing.app.ui.contention;

import io.ticketing.app.insight.Figures;
import java.util.Comparator;
import java.util.function.ToDoubleFunction;

/** The columns of the table; each but the first orders by its figure. */
enum ContentionColumn {
    SUBJECT(190, figures -> 0),
    TREND(84, figures -> figures.trend().stream().mapToInt(Integer::intValue).sum()),
    WAITING(66, Figures::waiting),
    LONGEST(84, ContentionColumn::longest),
    WAIT_P50(78, Figures::waitP50),
    WAIT_P99(78, Figures::waitP99),
    HOLD_P50(78, Figures::holdP50),
    HOLD_P99(78, Figures::holdP99),
    TIME_OUTS(70, Figures::timeOuts),
    BUSY(70, Figures::busy),
    EXPIRIES(74, Figures::expiries),
    HAND_OVERS(84, Figures::handOvers);

    private final double prefWidth;
    private final ToDoubleFunction<Figures> value;

    ContentionColumn(double prefWidth, ToDoubleFunction<Figures> value) {
        this.prefWidth = prefWidth;
        this.value = value;
    }

    /** In pixels at 100 %. */
    double prefWidth() {
        return prefWidth;
    }

    /** The longest waits began first; instants are compared by their difference, for the clock has no origin. */
    private static double longest(Figures figures) {
        return figures.waiting() == 0 ? Double.NEGATIVE_INFINITY : -(double) figures.longestSinceNanos();
    }

    /** Rows of one value by their names, so that they keep their places. */
    Comparator<ContentionRow> order(boolean ascending) {
        Comparator<ContentionRow> names = Comparator.comparing(ContentionRow::name);
        if (this == SUBJECT) {
            return ascending ? names : names.reversed();
        }
        Comparator<ContentionRow> values = Comparator.comparingDouble(row -> value.applyAsDouble(row.figures()));
        return (ascending ? values : values.reversed()).thenComparing(names);
    }
}
