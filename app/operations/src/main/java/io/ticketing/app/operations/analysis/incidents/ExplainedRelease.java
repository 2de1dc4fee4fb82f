package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.SentenceCodec;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A force release that its operator has explained in the journal. Texts are unescaped user text. Instances are immutable.
 *
 * @param atNanos by the local monotonic clock
 * @param operator the user name that the sender gave
 * @param tokenName the name of the client token that the sender proved, or empty
 * @param host where the explanation came from
 * @param holder the address of the client that lost the lock
 * @param isConfirmed whether a node saw this sender release the lock. If not, show it only with such an event
 */
public record ExplainedRelease(
        Key key,
        long fencingToken,
        long atNanos,
        String operator,
        String tokenName,
        String host,
        String reason,
        String holder,
        boolean isConfirmed) {

    /** Returns one explanation for each lock, the oldest first. A confirmed one comes before any other. */
    public static List<ExplainedRelease> allIn(Journal journal) {
        Set<List<Object>> locks = new HashSet<>();
        return journal.of(JournalEntry.KindCase.RELEASE).values().stream()
                .sorted(Comparator.comparing(
                                (JournalEntry entry) -> !entry.getRelease().getConfirmed())
                        .thenComparingLong(JournalEntry::getWrittenMillis))
                .flatMap(entry ->
                        SentenceCodec.decodeKey(entry.getRelease().getKey())
                                .map(key -> of(entry, key, journal))
                                .stream())
                .filter(release -> locks.add(List.of(release.key(), release.fencingToken())))
                .sorted(Comparator.comparingLong(ExplainedRelease::atNanos))
                .toList();
    }

    private static ExplainedRelease of(JournalEntry entry, Key key, Journal journal) {
        ReleaseEntry release = entry.getRelease();
        return new ExplainedRelease(
                key,
                release.getFencingToken(),
                journal.clock().nanosAt(entry.getWrittenMillis()),
                release.getOperator(),
                entry.getSender().getTokenName(),
                entry.getSender().getHost(),
                release.getReason(),
                release.getHolder(),
                release.getConfirmed());
    }
}
