package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.Welcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads from one node's journal when a monitor has watched. It works on the thread of the observer session. */
final class WatchReader implements JournalSession.Listener {
    private final CompletableFuture<Reading> reading = new CompletableFuture<>();
    private Journal watches = Journal.NONE;

    /** What the journal said at the moment {@code atNanos}. Both follow the node's clock, so ours may be wrong. */
    record Reading(WatchedTime watched, Optional<Judge> judge, long atNanos) {
        boolean isWatched() {
            return watched.includes(atNanos);
        }
    }

    CompletableFuture<Reading> reading() {
        return reading;
    }

    @Override
    public void read(JournalPart part, long asOfNanos) {
        watches = watches.with(
                part.getEntriesList().stream().filter(JournalEntry::hasWatch).toList());
        if (part.hasCompletes()) {
            ClockMapping clock = new ClockMapping(asOfNanos, part.getClock().getWallMillis());
            Optional<Judge> judge = Optional.of(part.getJudge()).filter(_ -> part.hasJudge());
            reading.complete(new Reading(WatchedTime.of(watches.withClock(clock)), judge, asOfNanos));
        }
    }

    @Override
    public void connected(Welcome welcome) {}

    @Override
    public void answered(JournalReceipt receipt) {}

    @Override
    public void disconnected() {}
}
