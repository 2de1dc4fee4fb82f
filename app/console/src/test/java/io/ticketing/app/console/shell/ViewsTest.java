package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.output.export.TableSnapshot;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Group;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

class ViewsTest {
    private final Views views = new Views(() -> 0);
    private long now = 1;

    /** Returns a view that exports the time of each periodic tick that it has received. */
    private static ViewEntry clock(String id) {
        List<Long> seen = new ArrayList<>();
        return new ViewEntry(
                id,
                id,
                MaterialDesignK.KEY,
                new Group(),
                _ -> {},
                seen::add,
                () -> List.of(new Exportable.Table(id, () -> captured(seen))));
    }

    private static TableSnapshot captured(List<Long> seen) {
        return new Sheet<Long>(List.of(new Sheet.Field<>("nanos", Cell.Whole::new)), RowSource.of(seen));
    }

    private List<Exportable> offered() {
        return views.exports(() -> now);
    }

    @Test
    void theOpenViewsExportsAreOfferedFirst() {
        views.setViews(List.of(clock("keys"), clock("waiting"), clock("alarms")));
        views.open("waiting");

        assertThat(offered()).extracting(Exportable::id).containsExactly("waiting", "keys", "alarms");
    }

    @Test
    void aViewThatIsNotOpenIsExportedWithCurrentData() {
        views.setViews(List.of(clock("keys"), clock("waiting")));
        views.open("keys");
        views.tick(now);
        Exportable.Table waiting = (Exportable.Table) offered().getLast();
        now = 7;

        assertThat(ExportedText.csv(waiting.now().get().sheet())).containsExactly("nanos", "7");
    }
}
