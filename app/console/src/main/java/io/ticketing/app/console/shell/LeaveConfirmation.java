package io.ticketing.app.console.shell;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.stage.Window;

/**
 * Passes intents on, but asks before one that would leave the operator's locks behind or end their waits. Enter alone
 * is enough to connect from a list, a menu, a form or the palette. Use this class only on the JavaFX thread.
 */
public final class LeaveConfirmation implements Consumer<Intent> {
    private final Supplier<ConsoleState> state;
    private final Supplier<ClockMapping> clock;
    private final Supplier<Window> owner;
    private final Consumer<Intent> intents;
    private Optional<LeaveDialog> dialog = Optional.empty();

    public LeaveConfirmation(
            Supplier<ConsoleState> state,
            Supplier<ClockMapping> clock,
            Supplier<Window> owner,
            Consumer<Intent> intents) {
        this.state = state;
        this.clock = clock;
        this.owner = owner;
        this.intents = intents;
    }

    @Override
    public void accept(Intent intent) {
        if (closesConnections(intent)) {
            confirm(() -> intents.accept(intent));
        } else {
            intents.accept(intent);
        }
    }

    /** Runs an action that ends the connections: at once if nothing is held or awaited, and otherwise if the operator agrees. */
    public void confirm(Runnable leave) {
        ConsoleState now = state.get();
        long nowNanos = clock.get().nowNanos();
        if (now.target().isEmpty()
                || now.requests().stream().noneMatch(entry -> entry.isWaiting() || entry.isHeldAt(nowNanos))) {
            leave.run();
        } else {
            dialog.ifPresent(LeaveDialog::close);
            dialog = Optional.of(
                    new LeaveDialog(owner.get(), now, clock, intent -> intents.accept(intent.to(now.target())), leave));
            dialog.get().show();
        }
    }

    /** Keeps an open question up to date. */
    public void follow(ConsoleState now) {
        dialog = dialog.filter(LeaveDialog::isShowing);
        dialog.ifPresent(open -> open.update(now));
    }

    private static boolean closesConnections(Intent intent) {
        return intent instanceof Intent.Connect
                || intent instanceof Intent.Disconnect
                || intent instanceof Intent.StartSandbox
                || intent instanceof Intent.StartLocalCluster;
    }
}
