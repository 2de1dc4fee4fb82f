package io.ticketing.app.console.status;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class ConsoleStatusBarUiTest {
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private long nowNanos = 100 * SECOND;
    private final Store store = Store.onCallingThread(() -> nowNanos);
    private long changes;

    private String afterASecondWith(int newChanges, ConsoleStatusBar bar) {
        nowNanos += SECOND;
        changes += newChanges;
        NodeFigures.Builder figures = NodeFigures.newBuilder().setChanges(changes);
        figures.getClockBuilder().setMonotonicNanos(nowNanos);
        store.dispatch(new Action.Observed(TARGET, new Signal.Figures(figures.build(), nowNanos)));
        return show(bar);
    }

    private String show(ConsoleStatusBar bar) {
        bar.show(store.state(), Optional.empty(), nowNanos);
        return ((Label) bar.getRightItems().get(2)).getText();
    }

    @Test
    void theRateOfChangesFollowsInStepsOfFiveSecondsUnlessTimeStandsStill() {
        new UiRobot().interact(() -> {
            ConsoleStatusBar bar = new ConsoleStatusBar(new Label(), new Label());
            store.dispatch(new Action.TargetChosen(TARGET, false));
            store.dispatch(new Action.Observed(TARGET, new Signal.Snapshot(List.of(), 0, nowNanos)));
            afterASecondWith(10, bar);
            String first = afterASecondWith(10, bar);

            assertThat(afterASecondWith(200, bar)).isEqualTo(first);
            String paused = show(bar);
            assertThat(paused).isNotEqualTo(first);
            assertThat(afterASecondWith(3_000, bar)).isEqualTo(paused);
            assertThat(afterASecondWith(40_000, bar)).isNotEqualTo(paused);
        });
    }
}
