package io.ticketing.app.console.fx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.UiRobot;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class TickerTest {
    private final Ticker ticker = new Ticker(System::nanoTime);
    private final AtomicInteger ticks = new AtomicInteger();
    private final AtomicInteger hiddenTicks = new AtomicInteger();
    private Stage stage;

    @BeforeEach
    void show() {
        onFx(() -> {
            stage = new Stage();
            stage.setScene(new Scene(new Pane(), 100, 100));
            ticker.follow(stage.getScene());
            ticker.onTick(_ -> ticks.incrementAndGet());
            ticker.onHiddenTick(_ -> hiddenTicks.incrementAndGet());
            ticker.start();
            stage.show();
        });
    }

    @AfterEach
    void close() {
        onFx(() -> {
            ticker.stop();
            stage.close();
        });
    }

    @Test
    void aMinimisedWindowGetsOnlyHiddenTicksUntilItIsRestored() {
        // GTK restores a window that is minimised before it has appeared.
        await().until(() -> ticks.get() >= 10);
        onFx(() -> {
            stage.setIconified(true);
            ticks.set(0);
        });
        await().until(() -> hiddenTicks.get() > 0);
        assertThat(ticks).hasValue(0);

        // Without a window manager, as on a virtual screen, GTK restores a window only when it is shown again.
        onFx(() -> {
            stage.hide();
            stage.setIconified(false);
            stage.show();
        });
        await().until(() -> ticks.get() > 0);
    }

    private static void onFx(Runnable task) {
        UiRobot.onFx(Executors.callable(task));
    }
}
