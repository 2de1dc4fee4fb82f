package io.ticketing.app.operations.support.doctor;

import io.ticketing.observer.proto.Welcome;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What one node has told about its journal.
 *
 * @param watches empty if the node has not sent its journal in time
 */
record JournalFacts(String address, Welcome welcome, Optional<WatchReader.Reading> watches) {
    /** Asks a node that has accepted the probe. */
    static JournalFacts read(String address, ObserverProbe probe) throws InterruptedException {
        Welcome welcome = probe.receivedWelcome().orElseThrow();
        return new JournalFacts(address, welcome, probe.awaitWatches());
    }

    boolean isOnDisk() {
        return welcome.getJournal().getOnDisk();
    }

    boolean takesMonitors() {
        return welcome.getJournal().getTakesMonitors();
    }

    /** Returns whether the node has started so recently that its built-in monitor need not be at work yet. */
    boolean isStarting() {
        return TimeUnit.NANOSECONDS.toSeconds(welcome.getClock().getMonotonicNanos()) < 30;
    }

    boolean isWatched() {
        return watches.filter(WatchReader.Reading::isWatched).isPresent();
    }
}
