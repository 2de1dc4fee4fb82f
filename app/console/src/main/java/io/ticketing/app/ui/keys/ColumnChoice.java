package io.ticketing.app.ui.keys;

import io.ticketing.app.settings.Layout;

/** Which columns are shown and how wide, by their ids; kept between starts by whoever implements it. */
public interface ColumnChoice {
    /** With its width in pixels at 100 %. */
    Layout.Column of(String id);

    /** The operator showed or hid it. */
    void setVisible(String id, boolean visible);

    /** The operator made it so many pixels wide. */
    void setWidth(String id, double width);
}
