package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.drills.demo.DemoService;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.engine.ThresholdFindings;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.history.ServerAnalysis;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the demo's active findings up to date for its live table. The analysis has a thread of its own, because the table's
 * thread spends much of its time waiting for the keyboard. This class is thread-safe.
 */
final class LiveFindings implements AutoCloseable {
    private static final long UPDATE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_MILLIS = 100;
    private static final String INDENT = "  ";

    private final Thread thread;
    private volatile List<String> paragraphs = List.of("Looking for trouble in the server's history.");
    private volatile boolean isClosed;

    LiveFindings(Target target, List<Threshold> thresholds) {
        AnalysisRequest request = new AnalysisRequest(InsightQuery.DEFAULT, thresholds);
        thread = Thread.ofPlatform().name("ticketing-findings").daemon().start(() -> follow(target, request));
    }

    private void follow(Target target, AnalysisRequest request) {
        try (ServerAnalysis server = new ServerAnalysis(target, ObservedTable.overTcp(target), request)) {
            server.readHistory(_ -> target);
            long dueNanos = System.nanoTime() + UPDATE_EVERY_NANOS;
            while (!isClosed) {
                server.advance(POLL_MILLIS);
                if (System.nanoTime() - dueNanos >= 0) {
                    paragraphs = paragraphsOf(server);
                    dueNanos = System.nanoTime() + UPDATE_EVERY_NANOS;
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            // If a bug ends this thread, the last findings must not be shown as current.
            paragraphs = List.of("The findings are no longer updated.");
        }
    }

    private static List<String> paragraphsOf(ServerAnalysis server) {
        ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
        Analysis analysis = server.analysis();
        Diagnosis diagnosis =
                ThresholdFindings.add(analysis.diagnosis(now.nowNanos()), analysis.alarms(), Activity.NONE);
        FindingFormatter formatter = new FindingFormatter(DemoService.names(), now);
        List<String> paragraphs = new ArrayList<>();
        diagnosis.active().forEach(finding -> paragraphs.add(paragraph(finding, formatter)));
        if (!diagnosis.examined().isComplete() || diagnosis.examined().hasFailed()) {
            paragraphs.add(formatter.scope(diagnosis.examined()));
        }
        return paragraphs.isEmpty() ? List.of("No trouble was found so far.") : paragraphs;
    }

    private static String paragraph(Finding finding, FindingFormatter formatter) {
        return finding.severity().id().toUpperCase(Locale.ROOT) + " " + formatter.title(finding) + ": "
                + formatter.lead(finding);
    }

    /** Returns the most important findings that fit whole into this space, and says how much is left out. */
    List<String> lines(int columns, int rows) {
        List<String> all = paragraphs;
        List<String> lines = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            List<String> next = TerminalText.wrapped(all.get(index), columns - INDENT.length());
            int left = all.size() - index;
            if (lines.size() + next.size() + (left > 1 ? 1 : 0) > rows) {
                lines.add("No room for " + Formats.count(left) + " more. ticketing diagnose lists all findings.");
                break;
            }
            lines.add(next.getFirst());
            next.stream().skip(1).map(INDENT::concat).forEach(lines::add);
        }
        return lines;
    }

    /** Waits for the thread, which may still have to delete its copy of the history. */
    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
