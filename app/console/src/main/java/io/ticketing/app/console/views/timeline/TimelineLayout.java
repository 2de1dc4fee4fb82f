package io.ticketing.app.console.views.timeline;

/**
 * Computes where the parts of a timeline are, in whole pixels. From top to bottom they are the time axis, the holders
 * (only for a key), the chart of waiters, a heading, the scrolling rows, and the legend. Labels are at the left.
 *
 * @param em the size of the drawing's text
 * @param bottom where the rows end and the legend begins
 */
record TimelineLayout(double width, double bottom, double em, Span span, boolean hasHolders) {
    private static final double AXIS_EMS = 2.2;
    private static final double HOLDERS_EMS = 2.6;
    private static final double WAITERS_EMS = 4.4;
    private static final double ROW_EMS = 2.2;
    private static final double LABELS_EMS = 20;
    private static final double MAX_SHARE_OF_LABELS = 0.3;

    /** Returns the space between the left edge and a label. */
    double padding() {
        return Math.round(em) + 1;
    }

    /** Returns where the labels end and the time range begins. */
    double left() {
        return Math.round(Math.min(LABELS_EMS * em, MAX_SHARE_OF_LABELS * width));
    }

    double plotWidth() {
        return Math.max(1, width - left());
    }

    double holdersTop() {
        return Math.round(AXIS_EMS * em);
    }

    double waitersTop() {
        return holdersTop() + (hasHolders ? Math.round(HOLDERS_EMS * em) : 0);
    }

    double headingTop() {
        return waitersTop() + Math.round(WAITERS_EMS * em);
    }

    double rowsTop() {
        return headingTop() + rowHeight();
    }

    double rowHeight() {
        return Math.round(ROW_EMS * em);
    }

    /** Returns how many rows fit. */
    int rowCapacity() {
        return Math.max(0, (int) ((bottom - rowsTop()) / rowHeight()));
    }

    /** Returns the position of a time. Times outside the range are at its nearest edge. */
    double x(long nanos) {
        return left() + Math.round(plotWidth() * Math.clamp(span.share(nanos), 0, 1));
    }

    /** Converts a position to a share of the time range: 0 at its start and 1 at its end. */
    double shareAt(double x) {
        return (x - left()) / plotWidth();
    }
}
