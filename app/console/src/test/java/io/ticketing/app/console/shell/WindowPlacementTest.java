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

    @Test
    void aWindowFromALargerMonitorShrinksToTheScreen() {
        assertThat(WindowPlacement.on(List.of(LAPTOP), new Window(100, 100, 1_920, 1_080, false)))
                .isEqualTo(new Window(0, 25, 1_440, 875, false));
    }

    @Test
    void aWindowAcrossTwoMonitorsStaysUntilOneIsRemoved() {
        Window across = new Window(600, 100, 2_000, 700, false);

        assertThat(WindowPlacement.on(List.of(LAPTOP, MONITOR), across)).isEqualTo(across);
        assertThat(WindowPlacement.on(List.of(LAPTOP), across)).isEqualTo(new Window(0, 100, 1_440, 700, false));
    }

    @Test
    void aWindowThatIsSnappedToAnEdgeKeepsItsInvisibleBorderOutside() {
        Window snapped = new Window(-7, 25, 734, 882, false);

        assertThat(WindowPlacement.on(List.of(LAPTOP), snapped)).isEqualTo(snapped);
    }

    @ParameterizedTest
    @CsvSource({"100, 20, 100, 25", "100, 500, 100, 300", "1300, 100, 640, 100", "-600, 100, 0, 100"})
    void aWindowBeyondAnEdgeMovesInAndKeepsItsSize(double x, double y, double movedX, double movedY) {
        assertThat(WindowPlacement.on(List.of(LAPTOP), new Window(x, y, 800, 600, false)))
                .isEqualTo(new Window(movedX, movedY, 800, 600, false));
    }
}
