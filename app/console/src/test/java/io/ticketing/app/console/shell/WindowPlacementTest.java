package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.Layout.Window;
import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowPlacementTest {
    private static final Rectangle2D LAPTOP = new Rectangle2D(0, 25, 1_440, 875);
    private static final Rectangle2D MONITOR = new Rectangle2D(1_440, 0, 2_560, 1_440);
    private static final Window ON_MONITOR = new Window(2_000, 100, 1_600, 1_000, false);

    @Test
    void aWindowThatCanBeSeenStaysWhereItWas() {
        assertThat(WindowPlacement.on(List.of(LAPTOP, MONITOR), ON_MONITOR)).isEqualTo(ON_MONITOR);
    }

    @Test
    void aWindowOnARemovedMonitorMovesFullyOntoTheRemainingOne() {
        assertThat(WindowPlacement.on(List.of(LAPTOP), ON_MONITOR)).isEqualTo(new Window(0, 25, 1_440, 875, false));
        assertThat(WindowPlacement.on(List.of(LAPTOP), new Window(3_000, 1_200, 800, 600, true)))
                .isEqualTo(new Window(640, 300, 800, 600, true));
    }

    @Test
    void aWindowMovesToTheNearestMonitor() {
        assertThat(WindowPlacement.on(List.of(LAPTOP, MONITOR), new Window(4_100, 300, 800, 600, false)))
                .isEqualTo(new Window(3_200, 300, 800, 600, false));
    }

    /** A window above the top edge cannot be dragged any more. At the sides, a part of the title bar is enough. */
    @ParameterizedTest
    @CsvSource({
        "100, -200, false",
        "100, 895, false",
        "1400, 100, false",
        "-750, 100, false",
        "1300, 100, true",
        "-600, 100, true",
    })
    void aWindowStaysOnlyIfItsTitleBarCanBeReached(double x, double y, boolean stays) {
        Window wanted = new Window(x, y, 800, 600, false);
        Window placed = WindowPlacement.on(List.of(LAPTOP), wanted);

        assertThat(placed.equals(wanted)).isEqualTo(stays);
        assertThat(placed.y()).isBetween(LAPTOP.getMinY(), LAPTOP.getMaxY());
    }
}
