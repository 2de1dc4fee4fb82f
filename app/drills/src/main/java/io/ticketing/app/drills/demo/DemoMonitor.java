package io.ticketing.app.drills.demo;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.connection.PersistentSessions;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.history.ServerAnalysis;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The demo's monitor, which writes the journal as {@code ticketing monitor} does, and pages nobody. It works on its own
 * threads, so the demo does not wait for it. This class is thread-safe.
 */
public final class DemoMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DemoMonitor.class);
    private static final long WRITE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final NameLookup names = DemoService.names();
    private final Judge identity = Judges.builtIn("");
    private final JournalLink journal = JournalLink.ofMonitor(identity, () -> new byte[0]);
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("demo-monitor").daemon().factory());

    /** Starts to watch. */
    public DemoMonitor(Target target) {
        threads.execute(() -> watch(new PersistentSessions(target, "ticketing demo, monitor")));
    }

    private void watch(PersistentSessions sessions) {
        JournalWriter writer = JournalWriter.of(identity, journal);
        AnalysisRequest request = new AnalysisRequest(InsightQuery.DEFAULT.withDeclared(names.declared()), List.of());
        request.setMonitor(identity);
        try (ServerAnalysis server = new ServerAnalysis(sessions.target(), sessions::observe, request, journal)) {
            server.readHistory(target -> target);
            // Until the history has been read, a hang may look harmless.
            do {
                advance(server);
            } while (server.history().isPending());
            ConsoleState first = server.state();
            if (first.journal().of(JournalEntry.KindCase.WATCH).isEmpty()) {
                threads.execute(() -> writeThePast(first));
            }
            while (!threads.isShutdown()) {
                ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
                Analysis analysis = server.analysis();
                Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
                Sight sight = server.isComplete(diagnosis) ? Sight.COMPLETE : Sight.BLIND;
                writer.write(analysis, diagnosis, sight, names, Map.of(), now);
                advance(server);
            }
        } catch (InterruptedException | RejectedExecutionException closing) {
            Thread.currentThread().interrupt();
        } finally {
            journal.close();
        }
    }

    private static void advance(ServerAnalysis server) throws InterruptedException {
        long dueNanos = System.nanoTime() + WRITE_EVERY_NANOS;
        for (long left = WRITE_EVERY_NANOS; left > 0; left = dueNanos - System.nanoTime()) {
            server.advance(TimeUnit.NANOSECONDS.toMillis(left) + 1);
        }
    }

    /**
     * The simulated hour passes too fast to be watched, so the monitor follows it in the history, second by second. That
     * takes a few seconds of a processor, and so comes after the console has opened.
     */
    private void writeThePast(ConsoleState server) {
        try {
            journal.write(HistoryRecordings.readAround(server, Duration.ZERO, this::entriesOf));
        } catch (InterruptedException | CancellationException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException | UncheckedIOException unread) {
            if (!threads.isShutdown()) {
                LOG.warn("The demo's monitor cannot read the simulated history.", unread);
            }
        }
    }

    private List<JournalEntry> entriesOf(Recording history) {
        Map<EntryKey, JournalEntry> newest = new LinkedHashMap<>();
        JournalWriter writer =
                new JournalWriter(entries -> entries.forEach(entry -> newest.put(EntryKey.of(entry), entry)));
        RecordingAssessor.follow(history, names.declared(), List.of(), (analysis, nanos) -> {
            if (threads.isShutdown()) {
                throw new CancellationException();
            }
            writer.write(analysis, names, new ClockMapping(nanos, history.wallMillis(nanos)));
        });
        return newest.values().stream().filter(DemoMonitor::isOver).toList();
    }

    /** What still goes on is written by the thread that watches the present. */
    private static boolean isOver(JournalEntry entry) {
        return entry.hasWatch()
                || entry.getIncident().getEndedMillis() != 0
                || entry.getWarning().getUntilMillis() != 0;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
