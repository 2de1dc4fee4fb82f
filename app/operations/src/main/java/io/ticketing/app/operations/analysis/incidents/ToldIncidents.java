package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What the journal tells an analysis about earlier incidents. An entry counts from the moment at which it was written, so an
 * analysis that goes through a history meets it on the way. Times are from the local monotonic clock. This class is not
 * thread-safe.
 */
final class ToldIncidents {
    /** The nodes answer one after the other, and the server's clock is only estimated. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The ids of the entries that were open when the journal was first read, and have not been handed out. */
    private final Set<String> waiting = new LinkedHashSet<>();

    private final Set<String> known = new HashSet<>();
    private Journal journal = Journal.NONE;
    private OptionalLong readNanos = OptionalLong.empty();

    /**
     * Takes the journal as it is now. An incident that another monitor opens later is not taken up, because this analysis
     * sees the same, and must not page for trouble that only the other has, such as a cut network.
     */
    void follow(ConsoleState state, long nowNanos) {
        Journal next = state.journal();
        boolean isStarting = readNanos.stream().allMatch(nanos -> nowNanos - nanos <= SLACK_NANOS);
        if (isStarting && !next.equals(journal)) {
            next.of(JournalEntry.KindCase.INCIDENT).values().stream()
                    .filter(ToldIncidents::isOpen)
                    .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis))
                    .map(JournalEntry::getId)
                    .filter(known::add)
                    .forEachOrdered(waiting::add);
        }
        if (readNanos.isEmpty()
                && next.hasClock()
                && next.isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT)) {
            readNanos = OptionalLong.of(nowNanos);
        }
        journal = next;
    }

    private static boolean isOpen(JournalEntry entry) {
        return entry.getIncident().getEndedMillis() == 0;
    }

    private Optional<JournalEntry> find(String id) {
        return journal.find(new EntryKey(JournalEntry.KindCase.INCIDENT, id));
    }

    /** Returns the incidents to go on with from this instant, each only once. */
    List<ToldIncident> takeDue(KeyMirror keys, DeclaredKeys declared, boolean ignoresBuiltIn, long nowNanos) {
        if (waiting.isEmpty() || !keys.isRead() || readNanos.isEmpty()) {
            return List.of();
        }
        List<JournalEntry> due = waiting.stream()
                .flatMap(id -> find(id).stream())
                .filter(entry -> !ignoresBuiltIn || !entry.getIncident().getOnlyBuiltIn())
                .filter(entry -> journal.clockOf(entry).nanosAt(entry.getWrittenMillis()) <= nowNanos + SLACK_NANOS)
                .toList();
        due.forEach(entry -> waiting.remove(entry.getId()));
        return due.stream()
                .filter(entry -> isOpen(entry) && !mayBeNormal(entry.getIncident(), declared))
                .flatMap(entry -> ToldIncident.of(entry, journal.clockOf(entry), keys, nowNanos).stream())
                .toList();
    }

    /** A built-in monitor without these declarations must not make this one page for what they allow. */
    private static boolean mayBeNormal(IncidentEntry entry, DeclaredKeys declared) {
        return entry.getOnlyBuiltIn()
                && !entry.getDeclarations().equals(declared.digest())
                && Plausible.key(entry.getKey())
                        .filter(key -> !declared.of(key).isEmpty())
                        .isPresent();
    }

    /** Returns whether a monitor has ended this incident since. */
    boolean hasEnded(ToldIncident told) {
        return find(told.entry().getId()).filter(entry -> !isOpen(entry)).isPresent();
    }

    /** Returns when the harm of a pattern's last page before this instant was last seen. */
    OptionalLong lastPageBefore(KeyPattern pattern, long nanos) {
        long beforeMillis = journal.clock().wallMillisAt(nanos);
        return journal.of(JournalEntry.KindCase.INCIDENT).values().stream()
                .map(JournalEntry::getIncident)
                .filter(entry -> entry.getEndedMillis() != 0
                        && entry.getLastMillis() < beforeMillis
                        && entry.getPatternsList().contains(pattern.text()))
                .mapToLong(entry -> journal.clock().nanosAt(entry.getLastMillis()))
                .max();
    }
}
