package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.inspect.LinkNotices;
import io.ticketing.app.cli.inspect.MissingHistoryWarning;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.PersistentSessions;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.history.HistoryOutcome;
import io.ticketing.app.operations.recording.history.ServerAnalysis;
import io.ticketing.app.operations.settings.discovery.NodeList;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Judge;
import io.ticketing.problem.Problem;
import io.ticketing.server.observer.MonitorSite;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps analysing a server, and reports once a second. It never gives up on the server. This class is not thread-safe,
 * and does its work on the thread that calls {@link #awaitReport}.
 */
final class Monitor implements AutoCloseable {
    private static final String PROGRAM = "ticketing monitor";
    private static final long REPORT_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A server logs each wrong token, and replacing one takes a person longer than this. */
    private static final long RETRY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A failover or a restart can break off the history. A cause that lasts must not keep the monitor blind. */
    private static final int MAX_HISTORY_ATTEMPTS = 3;

    /** The events of a new leader are late for a moment too, which says nothing about the monitor's machine. */
    private static final int MAX_LATE_REPORTS = 5;

    private static final String LAGGING =
            "The server's events arrive too late to be judged. Check the load of the monitor's machine, and its network.";

    private final ConsoleLinks links;
    private final Reporter reporter;
    private final Printer errors;
    private final LinkNotices notices;
    private final MonitorsJournal journal;
    private Setup setup;
    private PersistentSessions sessions;
    private AnalysisRequest request;
    private ServerAnalysis server;
    private Resumption resumption;
    private int historyAttempts = 1;
    private long retriedNanos = System.nanoTime() - RETRY_EVERY_NANOS;
    private boolean hasJudgedHistory;
    private long lateReports;
    private volatile Journal lastRead = Journal.NONE;
    private final Set<Fault> told = EnumSet.noneOf(Fault.class);

    /**
     * What the command line says.
     *
     * @param identity what the monitor calls itself when it asks for the right to write the journal
     * @param token reads the observer token as it is now
     * @param monitorToken reads the monitor token as it is now; empty if its file cannot be read
     * @param savedNames the table of names unless there is a {@code namesFile}
     * @param outputProblem tells why standard output takes no lines, if it does not
     */
    record Setup(
            Judge identity,
            Target target,
            Supplier<Optional<ObserverToken>> token,
            Supplier<Optional<String>> monitorToken,
            List<Threshold> thresholds,
            Optional<FollowedNames> namesFile,
            NameLookup savedNames,
            Supplier<Optional<String>> outputProblem) {
        NameLookup names() {
            return namesFile.<NameLookup>map(FollowedNames::table).orElse(savedNames);
        }
    }

    Monitor(Setup setup, ConsoleLinks links, MonitorLog log, Printer errors) {
        this.setup = setup;
        this.links = links.byClockOf(() -> lastRead);
        journal = new MonitorsJournal(setup.identity(), setup.monitorToken(), System.nanoTime());
        this.reporter = new Reporter(this.links, log, journal::writer);
        this.errors = errors;
        notices = LinkNotices.ofEveryReason(errors);
        resumption = new Resumption(setup.identity().getBuiltIn());
        sessions = sessionsOf(setup);
        request = requestOf(setup);
        server = analyse();
    }

    private static PersistentSessions sessionsOf(Setup setup) {
        return new PersistentSessions(setup.target(), setup.identity().getBuiltIn() ? MonitorSite.PROGRAM : PROGRAM);
    }

    private static AnalysisRequest requestOf(Setup setup) {
        AnalysisRequest request = new AnalysisRequest(
                InsightQuery.DEFAULT.withDeclared(setup.names().declared()), setup.thresholds());
        request.setMonitor(setup.identity());
        return request;
    }

    /** Reads the same server afresh with another setup. What has been reported so far goes on or ends as usual. */
    void restartWith(Setup next) {
        server.close();
        setup = next;
        sessions = sessionsOf(next);
        request = requestOf(next);
        server = analyse();
    }

    /** Returns the links with the server's time. Any thread may use them. */
    ConsoleLinks links() {
        return links;
    }

    /** Returns the journal as far as it has been read. A restart keeps it. */
    Journal journal() {
        return journal.link().journal();
    }

    Nodes nodes() {
        return server.state().nodes();
    }

    boolean isConnected() {
        return server.state().link().isLive();
    }

    /** Returns all nodes of the server's cluster, if those that were given have listed them. It may wait for DNS. */
    Optional<List<Endpoint>> allNodes() {
        return NodeList.of(
                setup.target(),
                server.state().nodes().all().stream()
                        .filter(NodeState::isLive)
                        .collect(Collectors.toMap(
                                NodeState::id, node -> node.facts().welcome())));
    }

    private ServerAnalysis analyse() {
        resumption = new Resumption(setup.identity().getBuiltIn());
        ServerAnalysis started = new ServerAnalysis(sessions.target(), sessions::observe, request, journal.link());
        started.readHistory(_ -> sessions.target());
        return started;
    }

    /** Follows the server for a second, and returns the report for that moment. */
    MonitorReport awaitReport() throws InterruptedException {
        follow();
        return report();
    }

    /** Follows the server for a second, and writes nothing. */
    void follow() throws InterruptedException {
        long dueNanos = System.nanoTime() + REPORT_EVERY_NANOS;
        for (long leftNanos = REPORT_EVERY_NANOS; leftNanos > 0; leftNanos = dueNanos - System.nanoTime()) {
            server.advance(TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1);
            notices.report(server.state().nodes());
        }
        retryIfRefused();
        journal.refreshToken(System.nanoTime());
        acceptOtherServer();
        setup.namesFile().ifPresent(FollowedNames::refresh);
        request.query(query -> query.withDeclared(setup.names().declared()));
        judgeHistory();
    }

    private void retryIfRefused() {
        if (System.nanoTime() - retriedNanos >= RETRY_EVERY_NANOS && sessions.retryRefused(setup.token())) {
            retriedNanos = System.nanoTime();
        }
    }

    /** The pages are now about the other server, and nobody is there to be asked. Its journal must not mix with the first one's. */
    private void acceptOtherServer() {
        server.state()
                .nodes()
                .otherServer()
                .filter(other -> !other.chosen().isOfCluster())
                .ifPresent(other -> {
                    errors.line("ticketing: " + other.what() + " Monitoring that server from now on.");
                    server.close();
                    journal.beginAfresh();
                    server = analyse();
                });
    }

    /** Without the history, a hang may look harmless, and its alert would end. */
    private void judgeHistory() {
        HistoryOutcome history = server.history();
        if (hasJudgedHistory && history.isPending()) {
            hasJudgedHistory = false;
            errors.line("ticketing: reading the server's history again.");
        }
        if (hasJudgedHistory || history.isPending()) {
            return;
        }
        boolean hasBrokenOff = history instanceof HistoryOutcome.Failed || history instanceof HistoryOutcome.Abandoned;
        if (hasBrokenOff && historyAttempts < MAX_HISTORY_ATTEMPTS) {
            historyAttempts++;
            errors.line("ticketing: the server's history could not be read. Trying again.");
            server.close();
            server = analyse();
        } else {
            hasJudgedHistory = true;
            historyAttempts = hasBrokenOff ? historyAttempts : 1;
            MissingHistoryWarning.of(history).ifPresent(why -> errors.line("ticketing: warning: " + why));
        }
    }

    /** Returns the report for this moment. */
    MonitorReport report() {
        ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
        lastRead = journal();
        Analysis analysis = server.analysis();
        Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
        resumption.follow(server.state(), now.nowNanos());
        Sight sight = sightOf(diagnosis, now.nowNanos());
        boolean isLate = server.state().link().isLive()
                && diagnosis.scope().observationState() == DiagnosisScope.ObservationState.INTERRUPTED;
        lateReports = isLate ? lateReports + 1 : 0;
        Map<Fault, String> faults = new EnumMap<>(Fault.class);
        blindness(sight).ifPresent(why -> faults.put(Fault.SIGHT, why));
        setup.namesFile().flatMap(FollowedNames::problem).ifPresent(why -> faults.put(Fault.NAMES, why));
        setup.outputProblem()
                .get()
                .ifPresent(why -> faults.put(
                        Fault.OUTPUT, "The monitor's lines reach nobody, because standard output " + why + "."));
        journal.problem(server.state().nodes()).ifPresent(why -> faults.put(Fault.JOURNAL, why));
        tell(Fault.JOURNAL, Optional.ofNullable(faults.get(Fault.JOURNAL)));
        tell(
                Fault.NAMES,
                SharedNames.whyUnshared(analysis.journal(), setup.identity().getId())
                        .map(Problem::toString));
        tell(Fault.OUTPUT, Optional.ofNullable(faults.get(Fault.OUTPUT)));
        tell(Fault.DIAGNOSIS, DiagnosisFaults.loss(diagnosis.scope()));
        // The notices about the connection tell of every other kind of blindness.
        tell(Fault.SIGHT, Optional.ofNullable(faults.get(Fault.SIGHT)).filter(LAGGING::equals));
        MonitorReport report = reporter.report(analysis, diagnosis, sight, setup.names(), Map.copyOf(faults), now);
        journal.changeOfRole().ifPresent(sentence -> errors.line("ticketing: " + sentence));
        return report;
    }

    private void tell(Fault fault, Optional<String> why) {
        if (why.isEmpty()) {
            told.remove(fault);
        } else if (told.add(fault)) {
            errors.line("ticketing: " + why.get());
        }
    }

    private Optional<String> blindness(Sight sight) {
        return switch (sight) {
            case COMPLETE, FROM_JOURNAL -> Optional.empty();
            case READING_HISTORY ->
                Optional.of("The monitor is still reading the server's history ("
                        + Loading.of(
                                        Loading.Part.HISTORY,
                                        server.history().progress().orElse(0))
                                .share() + ").");
            case BLIND ->
                Optional.of(
                        lateReports > MAX_LATE_REPORTS
                                ? LAGGING
                                : LinkProblem.of(server.state().nodes())
                                        .orElse("The server's keys or events have not arrived yet."));
        };
    }

    private Sight sightOf(Diagnosis diagnosis, long nowNanos) {
        if (server.isComplete(diagnosis) && resumption.isJournalRead()) {
            return Sight.COMPLETE;
        }
        if (!server.state().link().isLive() || (!server.history().isPending() && resumption.isJournalRead())) {
            return Sight.BLIND;
        }
        return resumption.standsInAt(nowNanos) && diagnosis.scope().isLive()
                ? Sight.FROM_JOURNAL
                : Sight.READING_HISTORY;
    }

    @Override
    public void close() {
        server.close();
    }
}
