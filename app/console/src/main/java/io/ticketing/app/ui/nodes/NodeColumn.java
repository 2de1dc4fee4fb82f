package io.ticketing.app.ui.nodes;

/** The columns of the table of nodes; each has two lines. */
enum NodeColumn {
    NODE(118, "plain"),
    ROLE(104, "plain"),
    LEADER(104, "plain"),
    INDEX(110, "plain"),
    LAG(154, "plain"),
    LOAD(112, "plain"),
    NETWORK(104, "plain"),
    LINK(108, "link-cell");

    private final double prefWidth;
    private final String styleClass;

    NodeColumn(double prefWidth, String styleClass) {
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
