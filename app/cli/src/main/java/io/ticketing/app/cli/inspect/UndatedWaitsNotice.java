package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;

/** Says that a table of keys shows only a part of some waits. */
final class UndatedWaitsNotice {
    private UndatedWaitsNotice() {}

    /** Returns the sentence, or empty if the start of every wait is known. It fits on a line of 80 characters. */
    static Optional<String> of(ConsoleState state, List<ReportedKey> shown) {
        return shown.stream().anyMatch(state.undated()::isLowerBound)
                ? Optional.of("Some waits count only from the last failover or restart, and may be longer.")
                : Optional.empty();
    }
}
