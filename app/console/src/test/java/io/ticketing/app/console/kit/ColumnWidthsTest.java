package io.ticketing.app.console.kit;

import static io.ticketing.app.operations.columns.Column.Priority.ESSENTIAL;
import static io.ticketing.app.operations.columns.Column.Priority.NORMAL;
import static io.ticketing.app.operations.columns.Column.Priority.OPTIONAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.ColumnWidths.Demand;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ColumnWidthsTest {
    private static final Demand KEY = new Demand(ESSENTIAL, true, 40, 500, 200, 0);
    private static final Demand STATE = new Demand(NORMAL, false, 50, 70, 70, 0);
    private static final Demand OWNER = new Demand(OPTIONAL, false, 50, 60, 60, 0);
    private static final Demand TOKEN = new Demand(ESSENTIAL, false, 50, 120, 80, 0);
    private static final List<Demand> ALL = List.of(KEY, OWNER, STATE, TOKEN);

    @Test
    void spareWidthGoesToTheColumnWhoseTextIsCut() {
        assertThat(ColumnWidths.share(ALL, 700)).containsExactly(450, 60, 70, 120);
    }

    @Test
    void anOptionalColumnIsHiddenBeforeANormalOne() {
        assertThat(ColumnWidths.share(ALL, 400)).containsExactly(210, 0, 70, 120);
        assertThat(ColumnWidths.share(ALL, 380)).containsExactly(260, 0, 0, 120);
    }

    @Test
    void aTokenStaysWholeWhileTheKeyCanStillShrink() {
        assertThat(ColumnWidths.share(ALL, 200)).containsExactly(80, 0, 0, 120);
    }

    @Test
    void aTokenIsHiddenRatherThanCut() {
        assertThat(ColumnWidths.share(ALL, 150)).containsExactly(150, 0, 0, 0);
    }

    @Test
    void aNarrowEssentialColumnTakesTheRoomOfAHiddenWideOne() {
        Demand waiters = new Demand(ESSENTIAL, false, 50, 20, 50, 0);

        assertThat(ColumnWidths.share(List.of(KEY, TOKEN, waiters), 150)).containsExactly(100, 0, 50);
    }

    @Test
    void aFewMissingPixelsCutOnlyTheLaterColumn() {
        Demand holder = new Demand(ESSENTIAL, true, 40, 150, 150, 0);

        assertThat(ColumnWidths.share(List.of(KEY, holder, TOKEN), 460)).containsExactly(200, 140, 120);
    }

    @Test
    void aWidthFromALargerWindowCutsNoEssentialColumn() {
        Demand wideToken = new Demand(ESSENTIAL, false, 50, 120, 80, 900);

        assertThat(ColumnWidths.share(List.of(KEY, STATE, wideToken), 400)).containsExactly(200, 0, 200);
    }

    @Test
    void aDraggedColumnKeepsItsWidth() {
        Demand dragged = new Demand(ESSENTIAL, true, 40, 500, 200, 150);

        assertThat(ColumnWidths.share(List.of(dragged, TOKEN), 600)).containsExactly(150, 450);
    }

    @Test
    void theColumnsNeverExceedTheTable() {
        for (int available = 1; available < 1_200; available++) {
            assertThat(DoubleStream.of(ColumnWidths.share(ALL, available)).sum())
                    .isBetween(available - 4.0, (double) available);
        }
    }
}
