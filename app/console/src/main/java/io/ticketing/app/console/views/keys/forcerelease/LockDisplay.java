package io.ticketing.app.console.views.keys.forcerelease;

import javafx.scene.Node;

/** The only part of the force-release dialog that depends on the number of locks: labelled facts, or a table. */
sealed interface LockDisplay permits LockFacts, LockTable {
    Node node();

    /** Returns the width that the dialog needs for it, in pixels at the default text size. */
    double width();

    void show(ReleaseList list, Standing standing);
}
