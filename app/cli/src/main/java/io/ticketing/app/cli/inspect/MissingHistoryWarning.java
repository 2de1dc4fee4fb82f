package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.recording.history.HistoryOutcome;
import java.util.Optional;

/** Formats the warning that a command could not use the history of past keys and events that the server stores. */
public final class MissingHistoryWarning {
    private static final String INSTEAD = "only its current keys and its latest events were examined.";

    private MissingHistoryWarning() {}

    /**
     * Returns the warning. It is empty if the server's stored history was read, or if the server was unreachable, which
     * the command reports itself.
     */
    public static Optional<String> of(HistoryOutcome history) {
        return switch (history) {
            case HistoryOutcome.Read _, HistoryOutcome.NotReached _ -> Optional.empty();
            case HistoryOutcome.Reading _, HistoryOutcome.Abandoned _ ->
                Optional.of("The connection was interrupted before the server's history was read, so " + INSTEAD);
            case HistoryOutcome.NotKept _ ->
                Optional.of("The server keeps no history (it runs the first release, or was started with"
                        + " --history-memory 0), so "
                        + INSTEAD);
            case HistoryOutcome.Failed failed ->
                Optional.of("The server's history could not be read, so " + INSTEAD + " " + failed.problem());
        };
    }
}
