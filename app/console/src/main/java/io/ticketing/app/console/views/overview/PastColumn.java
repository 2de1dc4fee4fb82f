package io.ticketing.app.console.views.overview;

/** The columns of the tables of the past. */
enum PastColumn {
    BEGAN(4.8, 0),
    LASTED(6.4, 0),
    TITLE(10.4, 3),
    SUBJECT(7.2, 1.5),
    TIMES(3, 0),
    TREND(5.8, 0),
    FAILED(5.2, 0),
    TEAM(7.2, 0.3),
    CULPRIT(9, 2),
    OUTCOME(20, 8);

    private final double minEms;
    private final double growth;

    PastColumn(double minEms, double growth) {
        this.minEms = minEms;
        this.growth = growth;
    }

    double minEms() {
        return minEms;
    }

    /** Returns its share of the spare width. */
    double growth() {
        return growth;
    }

    boolean isFigure() {
        return this == LASTED || this == TIMES || this == TREND || this == FAILED;
    }

    /** Returns the space after this column. A figure stands at the right, and may have an arrow after it. */
    double gapEms() {
        return this == OUTCOME ? 0 : isFigure() ? 1.4 : 0.6;
    }
}
