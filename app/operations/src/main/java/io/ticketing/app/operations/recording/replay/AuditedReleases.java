package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import io.ticketing.recording.proto.ForceRelease;
import java.util.Comparator;
import java.util.List;

/**
 * Gives a replay the force releases that the notes of a saved incident have from the sender's audit file, as entries of the
 * journal. They are all that is known if the server had no journal. This class is not thread-safe.
 */
final class AuditedReleases {
    private final Recording recording;
    private final List<JournalEntry> entries;
    private int given;

    AuditedReleases(Recording recording) {
        this.recording = recording;
        this.entries = recording.notes().stream()
                .flatMap(notes -> notes.getForceReleasesList().stream())
                .filter(release -> Key.problemOf(release.getKey()).isEmpty())
                .map(AuditedReleases::entryOf)
                .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis))
                .toList();
    }

    /** The server's reply to the sender counts as a confirmation. */
    private static JournalEntry entryOf(ForceRelease release) {
        return JournalEntry.newBuilder()
                .setId("audit-" + Long.toUnsignedString(release.getFencingToken()))
                .setWrittenMillis(release.getWallMillis())
                .setRelease(ExplainedRelease.entryOf(
                                Key.of(release.getKey()),
                                release.getFencingToken(),
                                release.getOperator(),
                                release.getReason())
                        .setConfirmed(true))
                .build();
    }

    void rewind() {
        given = 0;
    }

    /** Adds the releases up to this instant of the recording. Returns the same journal if there are no new ones. */
    Journal addTo(Journal journal, long nanos) {
        int from = given;
        while (given < entries.size() && entries.get(given).getWrittenMillis() <= recording.wallMillis(nanos)) {
            given++;
        }
        if (given == from) {
            return journal;
        }
        ClockMapping clock = new ClockMapping(nanos, recording.wallMillis(nanos));
        return (journal.hasClock() ? journal : journal.withClock(clock)).with(entries.subList(from, given));
    }
}
