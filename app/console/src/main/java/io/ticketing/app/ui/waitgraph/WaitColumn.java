package io.ticketing.app.ui.waitgraph;

/** The columns of the table of links. */
enum WaitColumn {
    MARK(34, "mark-cell"),
    WAITER(210, "plain"),
    SINCE(80, "figure"),
    WAITS(70, "figure"),
    KEY(190, "subject-cell"),
    HOLDER(210, "plain"),
    TOKEN(110, "mono"),
    LEASE(100, "figure");

    private final double prefWidth;
    private final String styleClass;

    WaitColumn(double prefWidth, String styleClass) {
        this.prefWidth = prefWidth;
        this.styleClass = styleClass;
    }

    /** In pixels at 100 %. */
    double prefWidth() {
        return prefWidth;
    }

    String styleClass() {
        return styleClass;
    }
}
