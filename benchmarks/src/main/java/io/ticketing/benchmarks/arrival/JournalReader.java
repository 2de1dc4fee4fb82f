package io.ticketing.benchmarks.arrival;

import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import java.io.IOException;
import java.util.function.Predicate;

/** Follows the keys and the journal of a server or cluster. */
final class JournalReader implements AutoCloseable {
    private final Observation observation;

    JournalReader(Target target) {
        JournalLink journal = new JournalLink(JournalDepth.JOURNAL_DEPTH_CONCLUSIONS, () -> new byte[0]);
        observation = new Observation(
                target,
                ObserverSubscription.EVERYTHING.withoutEvents(),
                journal.around(ObservedTable.overTcp(target)),
                System::nanoTime,
                (_, _) -> {});
        journal.feed(observation.store(), target);
    }

    /** Returns what is known as soon as that is enough, or fails with what the server {@code lacks}. */
    ConsoleState await(Predicate<ConsoleState> isEnough, String lacks) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (!isEnough.test(observation.store().state())) {
            if (System.nanoTime() - startNanos > Build.PATIENCE.toNanos()) {
                throw new IOException("The server " + lacks + "; see " + ServerProcesses.LOG.getAbsolutePath());
            }
            var _ = observation.advance(100);
        }
        return observation.store().state();
    }

    @Override
    public void close() {
        observation.close();
    }
}
