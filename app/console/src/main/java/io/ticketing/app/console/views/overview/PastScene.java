package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.PastGroup;

/** What all rows of a table of the past are shown with. */
record PastScene(OverviewSnapshot snapshot, PastLayout layout, PastOrder order, String filter) {
    PastCells cellsOf(PastGroup group) {
        return new PastCells(group, snapshot, layout.range());
    }

    PastScene with(PastOrder next) {
        return new PastScene(snapshot, layout, next, filter);
    }

    /** Returns whether the user has asked for the same rows in the same order. */
    boolean continues(PastScene earlier) {
        return layout.range() == earlier.layout.range() && order.equals(earlier.order) && filter.equals(earlier.filter);
    }
}
