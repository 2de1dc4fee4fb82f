package io.ticketing.app.ui.blocking;

import static io.ticketing.app.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.ScriptedLocks;
import io.ticketing.app.drawing.Mark;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightFixture;
import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.names.NameTable;
import io.ticketing.protocol.Key;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeatMapArtistTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);

    @Test
    void theStrongestCellStandsForItsKeyAtTheMomentWhenMostWaited() {
        locks.hold(1, "a")
                .hold(1, "b")
                .queue(2, "a")
                .after(100)
                .queue(3, "b")
                .queue(4, "b")
                .after(5)
                .timeOut("b")
                .after(61);
        HeatMapArtist artist = new HeatMapArtist(
                new InsightFixture().of(locks, InsightQuery.FIRST).heatMap(), NameTable.EMPTY, new Instants(START, 0));
        Sketch sketch = new Sketch(900, 200, 12);
        artist.draw(sketch);

        assertThat(sketch.done().marks().stream()
                        .flatMap(mark -> mark instanceof Mark.Box box && box.opacity() == 1
                                ? artist.at(sketch, box.x() + 3, box.y() + 3).stream()
                                : Stream.empty()))
                .singleElement()
                .satisfies(place -> {
                    assertThat(artist.keyAt(place)).contains(Key.of("b"));
                    assertThat(artist.momentOf(place)).hasValue(START + 102 * SECOND + SECOND / 2);
                });
    }
}
