package io.ticketing.app.console.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.columns.Columns;
import javafx.collections.FXCollections;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class LiveTableTest {
    private static final class Age extends Columns<String> {
        Age() {
            shown("name", 100, (_, nowNanos) -> "age " + nowNanos);
        }
    }

    /** Runs a task in the middle of a layout. */
    private static final class Intruder extends Region {
        Runnable task = () -> {};

        @Override
        protected void layoutChildren() {
            task.run();
        }
    }

    @Test
    void cellsStayLiveAfterARequestForALayoutDuringALayout() {
        String shown = UiRobot.onFx(() -> {
            LiveTable<String> table = new LiveTable<>("ages", new Age(), FXCollections.observableArrayList("a"));
            Intruder intruder = new Intruder();
            table.decorate("name", (cell, _) -> cell.setGraphic(intruder));
            Parent root = new Scene(new StackPane(table), 600, 200).getRoot();
            layOut(root);

            Parent rows = (Parent) root.lookup(".sheet");
            intruder.task = rows::requestLayout;
            intruder.requestLayout();
            rows.requestLayout();
            root.layout();
            intruder.task = () -> {};

            table.render(7);
            layOut(root);
            return ((Text) intruder.getParent().lookup(".text")).getText();
        });

        assertThat(shown).isEqualTo("age 7");
    }

    private static void layOut(Parent root) {
        root.applyCss();
        root.layout();
    }
}
