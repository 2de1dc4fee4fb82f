package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.LinkNotices;
import io.ticketing.app.cli.inspect.MissingHistoryWarning;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.connection.PersistentSessions;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.history.HistoryOutcome;
import io.ticketing.app.operations.recording.history.ServerAnalysis;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ObserverToken;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps analysing a server, and reports once a second. It never gives up on the server. This class is not thread-safe,
 * and does its work on the thread that calls {@link #awaitReport}.
 */
final class Monitor implements AutoCloseable {
    private static final long REPORT_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A server logs each wrong token, and replacing one takes a person longer than this. */
    private static final long RETRY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A failover or a restart can break off the history. A cause that lasts must not keep the monitor blind. */
    private static final int MAX_HISTORY_ATTEMPTS = 3;

    private final Setup setup;
    private final PersistentSessions sessions;
    private final AnalysisRequest request;
    private final Reporter reporter;
    private final Printer errors;
    private final LinkNotices notices;
    private ServerAnalysis server;
    private int historyAttempts = 1;
    private long retriedNanos = System.nanoTime() - RETRY_EVERY_NANOS;
    private boolean hasJudgedHistory;

    /**
     * What the command line says.
     *
     * @param token reads the observer token as it is now
     * @param savedNames the table of names unless there is a {@code namesFile}
     */
    record Setup(
            Target target,
            Supplier<Optional<ObserverToken>> token,
            List<Threshold> thresholds,
            Optional<FollowedNames> namesFile,
            NameLookup savedNames) {
        NameLookup names() {
            return namesFile.<NameLookup>map(FollowedNames::table).orElse(savedNames);
        }
    }

    Monitor(Setup setup, Reporter reporter, Printer errors) {
        this.setup = setup;
        this.reporter = reporter;
        this.errors = errors;
        notices = LinkNotices.ofEveryReason(errors);
        sessions = new PersistentSessions(setup.target(), "ticketing monitor");
        request = new AnalysisRequest(
                InsightQuery.DEFAULT.withDeclared(setup.names().declared()), setup.thresholds());
        server = analyse(sessions, request);
    }

    private static ServerAnalysis analyse(PersistentSessions sessions, AnalysisRequest request) {
        ServerAnalysis started = new ServerAnalysis(sessions.target(), sessions::observe, request);
        started.readHistory(_ -> sessions.target());
        return started;
    }

    /** Follows the server for a second, and returns the report for that moment. */
    MonitorReport awaitReport() throws InterruptedException {
        long dueNanos = System.nanoTime() + REPORT_EVERY_NANOS;
        for (long leftNanos = REPORT_EVERY_NANOS; leftNanos > 0; leftNanos = dueNanos - System.nanoTime()) {
            server.advance(TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1);
            notices.report(server.state().nodes());
        }
        retryIfRefused();
        setup.namesFile().ifPresent(FollowedNames::refresh);
        request.query(query -> query.withDeclared(setup.names().declared()));
        judgeHistory();
        return report();
    }

    private void retryIfRefused() {
        if (System.nanoTime() - retriedNanos >= RETRY_EVERY_NANOS && sessions.retryRefused(setup.token())) {
            retriedNanos = System.nanoTime();
        }
    }

    /** Without the history, a hang may look harmless, and its alert would end. */
    private void judgeHistory() {
        HistoryOutcome history = server.history();
        if (hasJudgedHistory || history.isPending()) {
            return;
        }
        boolean hasBrokenOff = history instanceof HistoryOutcome.Failed || history instanceof HistoryOutcome.Abandoned;
        if (hasBrokenOff && historyAttempts < MAX_HISTORY_ATTEMPTS) {
            historyAttempts++;
            errors.line("ticketing: the server's history could not be read. Trying again.");
            server.close();
            server = analyse(sessions, request);
        } else {
            hasJudgedHistory = true;
            MissingHistoryWarning.of(history).ifPresent(why -> errors.line("ticketing: warning: " + why));
        }
    }

    /** Returns the report for this moment. */
    MonitorReport report() {
        ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
        Analysis analysis = server.analysis();
        analysis.setLoadingHistory(server.history().isPending());
        Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
        boolean areNamesValid = setup.namesFile().map(FollowedNames::isValid).orElse(true);
        return reporter.report(analysis, diagnosis, sightOf(diagnosis), setup.names(), areNamesValid, now);
    }

    private Reporter.Sight sightOf(Diagnosis diagnosis) {
        if (server.isComplete(diagnosis)) {
            return Reporter.Sight.COMPLETE;
        }
        return server.history().isPending() && server.state().link().isLive()
                ? Reporter.Sight.READING_HISTORY
                : Reporter.Sight.BLIND;
    }

    @Override
    public void close() {
        server.close();
    }
}
