package io.ticketing.app.console.views.learn.classroom;

/**
 * The cells that the queue and the idle learners share. Sizes are in pixels.
 *
 * @param rows the rows of both groups together, at least one for each
 */
record NameGrid(double fontSize, int columns, int rows, double cellWidth) {
    private static final double MIN_FONT_SIZE = 12;
    private static final double CELL_WIDTH_EMS = 8.6;
    private static final double ROW_HEIGHT_EMS = 1.5;

    /**
     * Returns the grid with the largest font in which the learners fit, or else the grid with the smallest font. The
     * result does not depend on how many of them wait, so the font keeps its size while they take turns.
     */
    static NameGrid fitting(int learners, double width, double height, double maxFontSize) {
        for (double size = Math.floor(maxFontSize); size > MIN_FONT_SIZE; size--) {
            NameGrid grid = withFont(size, width, height);
            // One row is spare, because each group may end with a row that is not full.
            if (grid.rowsFor(learners) < grid.rows()) {
                return grid;
            }
        }
        return withFont(MIN_FONT_SIZE, width, height);
    }

    private static NameGrid withFont(double size, double width, double height) {
        int columns = Math.max(1, (int) (width / (CELL_WIDTH_EMS * size)));
        return new NameGrid(size, columns, Math.max(2, (int) (height / (ROW_HEIGHT_EMS * size))), width / columns);
    }

    int rowsFor(int names) {
        return Math.max(1, Math.ceilDiv(names, columns));
    }

    double rowHeight() {
        return ROW_HEIGHT_EMS * fontSize;
    }
}
