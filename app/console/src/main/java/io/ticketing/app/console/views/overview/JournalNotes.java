package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.ActivityCharts.Note;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.NodeEntry;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Collects the markers of the {@link JournalCharts}: incidents, force releases, restarts and new leaders.
 *
 * @param server the state whose journal tells of the nodes
 * @param time formats a time of the window's wall clock
 */
record JournalNotes(OverviewSnapshot snapshot, ConsoleState server, MinuteFigures minutes, LongFunction<String> time) {
    private static final Texts TEXTS = Texts.forPackageOf(JournalNotes.class);

    /** Returns the markers from this time of the window's wall clock to the displayed time, oldest first. */
    List<Note> since(long fromMillis) {
        IncidentList list = snapshot.insight().list();
        return Stream.of(
                        list.incidents().stream().map(row -> note(row.incident())),
                        releasesOf(list).map(this::note),
                        ofNodes().stream())
                .flatMap(notes -> notes)
                .filter(note -> note.marker().wallMillis() >= fromMillis
                        && note.marker().wallMillis() <= snapshot.now().nowWallMillis())
                .sorted(Comparator.comparingLong(note -> note.marker().wallMillis()))
                .toList();
    }

    private static Stream<ExplainedRelease> releasesOf(IncidentList list) {
        return Stream.concat(
                        list.incidents().stream().flatMap(row -> row.releases().stream()), list.releases().stream())
                .distinct();
    }

    private Note note(IncidentRecord incident) {
        String words = incident.subject().isEmpty()
                ? TEXTS.text("note.incident.service")
                : TEXTS.text("note.incident", KeyText.escaped(incident.subject()));
        return note(MarkerSymbol.INCIDENT, incident.sinceNanos(), words, incident.key());
    }

    private Note note(ExplainedRelease release) {
        String words = TEXTS.text("note.forced", snapshot.lookup().key(release.key()), Texts.localized(release.who()));
        return note(MarkerSymbol.FORCED, release.atNanos(), words, Optional.of(release.key()));
    }

    /** A start is a restart, and a leader is a new one, only if the journal knows of an earlier one. */
    private List<Note> ofNodes() {
        List<Note> notes = new ArrayList<>();
        Set<Integer> knownSlots = new HashSet<>();
        boolean hasLed = false;
        for (JournalEntry entry : server.journal().of(JournalEntry.KindCase.NODE).values().stream()
                .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis)
                        .thenComparing(told -> told.getNode().getChange()))
                .toList()) {
            NodeEntry node = entry.getNode();
            boolean hasServed =
                    minutes.firstMillis().orElse(Long.MAX_VALUE) < MinuteFigures.startOf(entry.getWrittenMillis());
            boolean isKnown = !knownSlots.add(node.getSlot());
            long atNanos = server.journal().clock().nanosAt(entry.getWrittenMillis());
            String name = NodeState.nameOf(node.getSlot());
            if (node.getChange() == NodeChange.NODE_CHANGE_STARTED && (isKnown || hasServed)) {
                String words = server.nodes().isCluster() && !server.nodes().isRelay()
                        ? TEXTS.text("note.started.node", name)
                        : TEXTS.text(server.nodes().isRelay() ? "note.started.relay" : "note.started");
                notes.add(note(MarkerSymbol.RESTART, atNanos, words, Optional.empty()));
            } else if (node.getChange() == NodeChange.NODE_CHANGE_LEADS) {
                if (hasLed || hasServed) {
                    notes.add(note(MarkerSymbol.LEADER, atNanos, TEXTS.text("note.leader", name), Optional.empty()));
                }
                hasLed = true;
            }
        }
        return notes;
    }

    private Note note(MarkerSymbol symbol, long atNanos, String words, Optional<Key> key) {
        long wallMillis = snapshot.now().wallMillisAt(atNanos);
        return symbol.note(wallMillis, time.apply(wallMillis), words, key);
    }
}
