package io.ticketing.app.ui.alarms;

/** The columns of the table. */
enum AlarmColumn {
    STATE(80, 70, "state-cell"),
    ABOUT(230, 90, "subject-cell"),
    WORST(170, 90, "worst-cell"),
    THRESHOLD(170, 100, "threshold-cell"),
    STARTED(165, 95, "started-cell"),
    ENDED(165, 95, "ended-cell"),
    LASTED(90, 65, "figure");

    private final double prefWidth;
    private final double minWidth;
    private final String styleClass;

    AlarmColumn(double prefWidth, double minWidth, String styleClass) {
        this.prefWidth = prefWidth;
        this.minWidth = minWidth;
        this.styleClass = styleClass;
    }

    /** In pixels at 100 %. */
    double prefWidth() {
        return prefWidth;
    }

    /** In pixels at 100 %; a time is of no use in part. */
    double minWidth() {
        return minWidth;
    }

    String styleClass() {
        return styleClass;
    }
}
