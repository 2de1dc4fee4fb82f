package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.connection.ObservedJournal;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tells the holder whose own release was refused who has taken the lock, and why. */
final class LostLockNotice {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private LostLockNotice() {}

    /** Prints nothing if the lock ended in another way, or if the journal cannot be read at once. */
    static void print(ServerOption server, Key key, long fencingToken, ReleaseOutcome outcome, Printer errors) {
        if (outcome instanceof ReleaseOutcome.NotCurrent) {
            server.observableAtOnce()
                    .flatMap(target -> find(target, key, fencingToken))
                    .ifPresent(sentence -> errors.line("ticketing: " + sentence));
        }
    }

    private static Optional<String> find(Target target, Key key, long fencingToken) {
        try (ObservedJournal observed = new ObservedJournal(target, ObservedTable.overTcp(target))) {
            observed.await(TIMEOUT);
            Journal journal = observed.journal();
            return ExplainedReleases.NONE
                    .following(journal)
                    .confirmed(List.of(key), fencingToken)
                    .map(release -> "You lost " + KeyText.escaped(key) + " at "
                            + Formats.moment(
                                    journal.clock().wallMillisAt(release.atNanos()), System.currentTimeMillis())
                            + ". " + release.sentence());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
