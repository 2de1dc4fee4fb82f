package io.ticketing.app.operations.state;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the explanation of a release in the journal. An explanation counts if a node has confirmed it, or if the release
 * is known not to be the holder's. It may arrive before or after its event, so ask again each time. Instances are immutable,
 * and are equal only to themselves.
 */
public final class ExplainedReleases {
    public static final ExplainedReleases NONE = new ExplainedReleases(Journal.NONE);

    private final Map<String, JournalEntry> entries;
    private final ClockMapping clock;
    private final Map<Long, List<JournalEntry>> byToken;
    private final Set<Key> mentioned;
    private final NavigableMap<Long, JournalEntry> actionsByMillis;

    private ExplainedReleases(Journal journal) {
        entries = journal.of(JournalEntry.KindCase.RELEASE);
        clock = journal.clock();
        byToken = entries.values().stream()
                .collect(Collectors.groupingBy(entry -> entry.getRelease().getFencingToken()));
        mentioned = entries.values().stream()
                .flatMap(entry ->
                        Stream.ofNullable(Key.adopt(entry.getRelease().getKey().toByteArray())))
                .collect(Collectors.toSet());
        actionsByMillis = entries.values().stream()
                .filter(entry -> entry.getRelease().getConfirmed())
                .collect(Collectors.toMap(
                        JournalEntry::getWrittenMillis,
                        entry -> entry,
                        BinaryOperator.minBy(ExplainedRelease.BEST_FIRST),
                        TreeMap::new));
    }

    /** Returns the explanations of this journal, which are this very object if it has no news of them. */
    @SuppressWarnings("ReferenceEquality") // The journal keeps the same map while a kind has no news.
    public ExplainedReleases following(Journal journal) {
        Map<String, JournalEntry> next = journal.of(JournalEntry.KindCase.RELEASE);
        boolean isSame = (next == entries && journal.clock().equals(clock)) || (next.isEmpty() && entries.isEmpty());
        return isSame ? this : new ExplainedReleases(journal);
    }

    /** Returns whether any explanation is about this key. */
    public boolean mentions(Key key) {
        return mentioned.contains(key);
    }

    /** Returns the explanation of an event, if that is a release. */
    public Optional<ExplainedRelease> of(ReportedEvent event) {
        return of(event, event.holderAddress());
    }

    /** Does the same for a holder whose address is known from the grant. */
    public Optional<ExplainedRelease> of(ReportedEvent event, String holder) {
        if (event.kind() != ObservedEvent.Kind.RELEASED || !byToken.containsKey(event.fencingToken())) {
            return Optional.empty();
        }
        return event.forced() || areApart(event.address(), holder)
                ? byOther(event.keys(), event.fencingToken(), event.address())
                : confirmed(event.keys(), event.fencingToken());
    }

    /** Returns whether two addresses are known to differ in their host or in the name of their token. */
    private static boolean areApart(String releaser, String holder) {
        return !releaser.isEmpty()
                && !holder.isEmpty()
                && !ClientId.hostOf(releaser).equals(ClientId.hostOf(holder));
    }

    /** Returns the explanation of a lock's end that a node has confirmed. It needs no event. */
    public Optional<ExplainedRelease> confirmed(List<Key> keys, long fencingToken) {
        return byToken.containsKey(fencingToken)
                ? candidates(keys, fencingToken)
                        .filter(ExplainedRelease::isConfirmed)
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Returns the explanation of a release that is known not to have come from the holder.
     *
     * @param releaser the address from which it came, or empty. Nobody can explain the release of another token's name
     */
    public Optional<ExplainedRelease> byOther(List<Key> keys, long fencingToken, String releaser) {
        return candidates(keys, fencingToken)
                .filter(release -> release.isConfirmed()
                        || releaser.isEmpty()
                        || release.tokenName().equals(ClientAddress.tokenName(releaser)))
                .findFirst();
    }

    /**
     * Returns the newest confirmed releases up to this instant of the local monotonic clock, the newest first. One stands
     * for all of its action.
     */
    public List<ExplainedRelease> newestConfirmed(int count, long untilNanos) {
        return actionsByMillis.headMap(clock.wallMillisAt(untilNanos), true).descendingMap().values().stream()
                .flatMap(entry -> ExplainedRelease.of(entry, clock).stream())
                .limit(count)
                .toList();
    }

    private Stream<ExplainedRelease> candidates(List<Key> keys, long fencingToken) {
        return byToken.getOrDefault(fencingToken, List.of()).stream()
                .sorted(ExplainedRelease.BEST_FIRST)
                .flatMap(entry -> ExplainedRelease.of(entry, clock).stream())
                .filter(release -> keys.contains(release.key()));
    }
}
