package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.stage.Window;

/**
 * Passes intents on, but asks before one that would end the console's waits by closing their connections. Enter alone
 * is enough to connect from a list, a menu, a form or the palette. Use this class only on the JavaFX thread.
 */
public final class LeaveConfirmation implements Consumer<Intent> {
    private static final double WIDTH = 440;

    private final Texts texts = Texts.forPackageOf(LeaveConfirmation.class);
    private final Supplier<ConsoleState> state;
    private final Supplier<Window> owner;
    private final Consumer<Intent> intents;

    public LeaveConfirmation(Supplier<ConsoleState> state, Supplier<Window> owner, Consumer<Intent> intents) {
        this.state = state;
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

    /** Runs an action that ends the connections: at once if no request waits, and otherwise if the operator agrees. */
    public void confirm(Runnable leave) {
        long waits =
                state.get().requests().stream().filter(RequestEntry::isWaiting).count();
        if (waits == 0) {
            leave.run();
        } else {
            ask(leave, waits);
        }
    }

    private static boolean closesConnections(Intent intent) {
        return intent instanceof Intent.Connect
                || intent instanceof Intent.Disconnect
                || intent instanceof Intent.StartSandbox
                || intent instanceof Intent.StartLocalCluster;
    }

    private void ask(Runnable leave, long waits) {
        ConsoleDialog dialog = new ConsoleDialog(owner.get(), "leave-dialog", texts.text("leave.title"));
        dialog.setContent(WIDTH, Labels.paragraph(texts.text("leave.text", waits)));
        TypingGuard.protect(dialog.addAction("leave-confirm", texts.text("leave.confirm"), () -> {
            dialog.close();
            leave.run();
        }));
        dialog.show(dialog.addCancel("leave-stay", texts.text("leave.stay")));
    }
}
