package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.settings.Layout;

/** Stores the visibility and the width of each column by its id. Implementations persist them between starts. */
public interface ColumnPreferences {
    /** The width of a column that the operator has not resized. */
    double AUTOMATIC = 0;

    /** Returns the saved state of a column. Its width is in pixels at 100% text size. */
    Layout.Column of(String id);

    /** Records that the operator showed or hid a column. */
    void setVisible(String id, boolean visible);

    /** Records that the operator resized a column to the given width in pixels, or made it {@link #AUTOMATIC}. */
    void setWidth(String id, double width);
}
