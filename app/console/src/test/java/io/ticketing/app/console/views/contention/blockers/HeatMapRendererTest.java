package io.ticketing.app.console.views.contention.blockers;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeatMapRendererTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);

    @Test
    void theHottestCellPointsToItsKeyAtThePeakOfWaiting() {
        locks.hold(1, "a")
                .hold(1, "b")
                .queue(2, "a")
                .after(100)
                .queue(3, "b")
                .queue(4, "b")
                .after(5)
                .timeOut("b")
                .after(61);
        HeatMapRenderer renderer = new HeatMapRenderer(
                new InsightFixture().of(locks, InsightQuery.DEFAULT).heatMap(),
                NameTable.EMPTY,
                new ClockMapping(START, 0));
        DrawingBuilder builder = new DrawingBuilder(900, 200, 12);
        renderer.draw(builder);

        assertThat(builder.build().elements().stream()
                        .flatMap(element -> element instanceof DrawingElement.Box box && box.opacity() == 1
                                ? renderer.at(builder, box.x() + 3, box.y() + 3).stream()
                                : Stream.empty()))
                .singleElement()
                .satisfies(index -> {
                    assertThat(renderer.keyAt(index)).contains(Key.of("b"));
                    assertThat(renderer.momentOf(index)).hasValue(START + 102 * SECOND + SECOND / 2);
                });
    }
}
