package io.ticketing.benchmarks.arrival;

import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Gives a server the journal that it would have if a monitor had watched its whole past. */
final class PastMonitor {
    private PastMonitor() {}

    static void watch(HungServer server) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Path file = ArrivalBenchmark.WORK.resolve("past.rec");
        ConsoleState state = server.await(PastMonitor::isComplete, "offers no history or no journal");
        HistoryRecordings.saveLastHour(state, List.of(), file).join();
        try (Recording past = Recording.open(file)) {
            List<JournalEntry> entries = concludedFrom(past);
            IncidentEntry hang = entries.stream()
                    .map(JournalEntry::getIncident)
                    .filter(incident -> incident.getKey().toStringUtf8().equals(Shop.KEY))
                    .findFirst()
                    .orElseThrow(() -> new IOException("The monitor found no incident about the hang in " + file));
            server.server().addToJournal(entries);
            server.server().addToJournal(OlderIncidents.like(hang, past.startWallMillis()));
            server.server().addToJournal(OlderSums.before(past.startWallMillis()));
            System.out.printf(
                    "  a monitor concluded %d entries, %d of them usual values, from %d minutes in %d s%n",
                    entries.size(),
                    entries.stream().filter(JournalEntry::hasUsual).count(),
                    TimeUnit.NANOSECONDS.toMinutes(past.endNanos() - past.startNanos()),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        }
    }

    /**
     * A monitor writes usual values only by the clock of a journal. The recording gets that clock with the entry of the
     * server's start, which can be over an hour old.
     */
    private static boolean isComplete(ConsoleState state) {
        return state.nodes().all().stream().anyMatch(NodeState::offersHistory)
                && state.journal().hasClock()
                && state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_CONCLUSIONS);
    }

    /** Returns the last version of each entry. */
    private static List<JournalEntry> concludedFrom(Recording past) {
        Map<EntryKey, JournalEntry> entries = new LinkedHashMap<>();
        JournalWriter monitor =
                new JournalWriter(written -> written.forEach(entry -> entries.put(EntryKey.of(entry), entry)));
        RecordingAssessor.follow(
                past,
                NameTable.EMPTY.declared(),
                List.of(),
                (analysis, nanos) ->
                        monitor.write(analysis, NameTable.EMPTY, new ClockMapping(nanos, past.wallMillis(nanos))));
        return List.copyOf(entries.values());
    }
}
