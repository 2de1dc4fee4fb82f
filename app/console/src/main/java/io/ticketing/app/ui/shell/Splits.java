package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Layout;
import javafx.scene.control.SplitPane;
import org.controlsfx.control.MasterDetailPane;

/** How the room of the workbench is shared. */
final class Splits {
    private static final String EVENTS = "events";
    private static final String DETAILS = "details";

    private Splits() {}

    /** Arranges them as they were left, and has them kept. */
    static void keep(LayoutPerServer layouts, SplitPane tables, MasterDetailPane details) {
        layouts.add(new LayoutPerServer.Part(
                layout -> layout.withSplit(EVENTS, tables.getDividerPositions()[0])
                        .withSplit(DETAILS, details.getDividerPosition()),
                layout -> show(layout, tables, details)));
        show(layouts.now(), tables, details);
    }

    private static void show(Layout layout, SplitPane tables, MasterDetailPane details) {
        Double events = layout.splits().get(EVENTS);
        if (events != null) {
            tables.setDividerPositions(events);
        }
        Double forDetails = layout.splits().get(DETAILS);
        if (forDetails != null) {
            details.setDividerPosition(forDetails);
        }
    }
}
