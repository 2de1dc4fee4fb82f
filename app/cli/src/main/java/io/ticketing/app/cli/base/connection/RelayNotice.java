package io.ticketing.app.cli.base.connection;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingCursor;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ObservedRelay;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import java.util.Optional;

/** Tells the user on standard error that a command's output comes from a relay, and what that leaves out. */
public final class RelayNotice {
    private RelayNotice() {}

    /** Prints the notice if the nodes belong to a relay, and returns whether they do. */
    public static boolean print(Nodes nodes, Printer err) {
        Optional<ObservedRelay> relay = ObservedRelay.of(nodes);
        relay.ifPresent(found -> err.line("ticketing: " + text(found)));
        return relay.isPresent();
    }

    /** Prints the notice, with the name of the file, if the recording was made through a relay. */
    public static void print(Recording recording, CommandPart command) {
        firstWelcome(recording)
                .flatMap(ObservedRelay::of)
                .ifPresent(relay -> command.warn(recording.path() + " was recorded through a relay. " + text(relay)));
    }

    private static Optional<Welcome> firstWelcome(Recording recording) {
        if (recording.nodes().isEmpty()) {
            return Optional.empty();
        }
        RecordingCursor cursor = recording.cursorAt(recording.startNanos(), 0, 0);
        while (cursor.peek().isPresent()) {
            if (cursor.peek().orElseThrow().signal() instanceof Signal.Connected connected) {
                return Optional.of(connected.welcome());
            }
            cursor.skip();
        }
        return Optional.empty();
    }

    private static String text(ObservedRelay relay) {
        return relay.notice() + " A \"reserved\" key may have a holder that the relay has not seen.";
    }
}
