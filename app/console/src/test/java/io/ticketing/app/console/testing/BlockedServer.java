package io.ticketing.app.console.testing;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TableCell;

/**
 * Scripts four minutes of a server: a hanging holder that blocks 200 requests, after a previous holder was
 * force-released; a dead holder; a wait cycle; and many short-lived order keys.
 */
public final class BlockedServer {
    public static final String HOT = "payment:settle";

    /** A client with one thread, which holds one key while it waits for the hot one. */
    private static final int NESTING = 600;

    private BlockedServer() {}

    public static void play(ConsoleFixture console) {
        ScriptedLocks locks = new ScriptedLocks(System.nanoTime() - 240 * Observed.SECOND);
        locks.hold(7, HOT)
                .hold(2, "report:daily")
                .disconnect("report:daily")
                .hold(NESTING, "ledger:eu")
                .hold(3, "stock:A")
                .after(1)
                .hold(4, "stock:B");
        for (int second = 1; second < 240; second++) {
            switch (second) {
                case 30 -> locks.queue(1, HOT);
                case 60, 70, 80, 90, 100, 110 -> locks.queue(1_000 + second, "report:daily");
                case 120, 130, 140, 150, 160 -> locks.queue(1_000 + second, "ledger:eu");
                case 170 -> locks.queue(3, "stock:B").queue(4, "stock:A");
                case 205 -> locks.releaseFrom("10.0.9.9:5000", HOT);
                default -> {}
            }
            if (second >= 40) {
                locks.queue(second == 40 ? NESTING : 200 + 10 * (second % 40) + second / 40, HOT);
            }
            String passing = (second % 60 < 35 ? "order:" : "user:") + second;
            locks.hold(5, passing).queue(6, passing).after(1).release(passing).release(passing);
        }
        console.names.use(new OwnNames(
                new NameTable(List.of(
                        new NameRow(
                                "",
                                "10.0.3.1",
                                new Service(
                                        "settlement",
                                        "Payments",
                                        "payments@example.org",
                                        "https://example.org/settle")),
                        new NameRow("", "10.0.3.20-10.0.3.59", new Service("checkout", "Shop", "", "")))),
                true));
        console.network.snapshot(locks.keys());
        console.network.send(new Signal.Figures(
                NodeFigures.newBuilder()
                        .setKeys(5)
                        .setWaiters(213)
                        .setConnections(57)
                        .build(),
                System.nanoTime()));
        console.network.send(new Signal.Events(locks.script.take(), 0));
        // Send an event with the current time, because the console does not search for wait cycles while events are
        // lagging.
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime()).busy(6, "user:1").take(), 0));
    }

    /** Waits until the tab Blockers shows the five requests that the worst holder blocks indirectly, which only events reveal. */
    public static void awaitInBlocking(UiRobot robot) {
        await().until(() ->
                robot.lookup((Node node) -> node instanceof TableCell<?, ?> cell && "5".equals(cell.getText()))
                                .tryQuery()
                                .isPresent()
                        && robot.lookup("#cycle-release")
                                .tryQuery()
                                .filter(Node::isVisible)
                                .isPresent());
    }
}
