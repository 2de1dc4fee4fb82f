package io.ticketing.app.ui.nodes;

/**
 * What a cell of the table says.
 *
 * @param top the figure or word that counts
 * @param bottom what belongs to it
 * @param mark whether it is as it should be
 * @param hint the whole of it, where that does not fit; may be empty
 */
record NodeCellText(String top, String bottom, Mark mark, String hint) {
    /** Whether something is as it should be; each has a shape beside its colour. */
    enum Mark {
        NONE,
        GOOD,
        WARNING,
        ALARM
    }

    static NodeCellText of(String top, String bottom) {
        return new NodeCellText(top, bottom, Mark.NONE, "");
    }

    NodeCellText marked(Mark next, String nextHint) {
        return new NodeCellText(top, bottom, next, nextHint);
    }
}
