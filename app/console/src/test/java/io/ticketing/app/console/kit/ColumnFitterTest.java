package io.ticketing.app.console.kit;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.columns.Columns;
import java.util.HashMap;
import java.util.Map;
import javafx.collections.FXCollections;
import javafx.scene.Scene;
import javafx.scene.control.TableColumn;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.Start;

/** Tests columns that are grouped under a shared title. */
@ExtendWith(UiRobot.class)
class ColumnFitterTest {
    private final UiRobot robot = new UiRobot();
    private LiveTable<String> table;
    private TableColumn<String, ?> group;

    private static final class Grouped extends Columns<String> {
        Grouped() {
            shown("name", 100, (row, _) -> row).cutInMiddle();
            shown("median", 20, (_, _) -> "1").under("times");
            shown("worst", 20, (_, _) -> "2").under("times");
        }
    }

    @Start
    void start(Stage stage) {
        table = new LiveTable<>("grouped", new Grouped(), FXCollections.observableArrayList("a"));
        group = table.getColumns().getLast();
        stage.setScene(new Scene(table, 600, 200));
        stage.show();
    }

    @Test
    void theLastColumnOfAGroupIsWideEnoughForTheGroupsTitle() {
        robot.interact(() -> table.fitter().setWanted("worst", false));

        await().untilAsserted(() -> assertThat(
                        onFx(() -> group.getColumns().getFirst().getWidth()))
                .isGreaterThan(onFx(() -> Fonts.width(group.getText(), Fonts.sans(12, false)))));
    }

    @Test
    void aGroupDisappearsWithItsColumnsAndReturnsWithOnlyTheWantedOne() {
        robot.interact(() -> group.getColumns().forEach(column -> table.fitter().setWanted(column.getId(), false)));
        await().until(() -> !onFx(group::isVisible));

        robot.interact(() -> table.fitter().setWanted("worst", true));
        await().until(() -> onFx(group::isVisible));
        assertThat(onFx(() -> table.getVisibleLeafColumns().stream()
                        .map(TableColumn::getId)
                        .toList()))
                .containsExactly("name", "worst");
    }

    @Test
    void draggingAGroupsEdgeResizesItsLastColumn() {
        Map<String, Double> saved = new HashMap<>();
        TableColumn<String, ?> last = group.getColumns().getLast();
        robot.interact(() -> {
            table.fitter().onDrag(saved::put);
            table.fitter().setDraggedWidth("name", 100);
            table.fitter().setDraggedWidth("median", 100);
        });
        double before = onFx(last::getWidth);

        robot.interact(() -> table.resizeColumn(group, -30));

        assertThat(onFx(last::getWidth)).isEqualTo(before - 30);
        assertThat(saved).containsKey("worst");
    }
}
