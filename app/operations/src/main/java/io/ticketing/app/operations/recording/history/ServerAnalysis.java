package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import org.jspecify.annotations.Nullable;

/**
 * Analyses a live server and its history for a command. This class is not thread-safe, and does its work on the thread
 * that calls {@link #advance}.
 */
public final class ServerAnalysis implements AutoCloseable {
    private final AnalysisRequest request;
    private final Observation observation;
    private Analysis analysis;
    private @Nullable Backfill backfill;
    private @Nullable ReadersNames names;
    private HistoryOutcome history = new HistoryOutcome.NotReached();
    private long firstLiveNanos = Long.MAX_VALUE;

    /** Starts to observe the server or cluster. */
    public ServerAnalysis(Target target, ObserveOnlyConnections.SessionOpener network, AnalysisRequest request) {
        this(target, network, request, new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]));
    }

    /** Starts to observe the server or cluster, and reads its journal through this link. */
    public ServerAnalysis(
            Target target, ObserveOnlyConnections.SessionOpener network, AnalysisRequest request, JournalLink journal) {
        this.request = request;
        analysis = fresh();
        observation = new Observation(
                target, ObserverSubscription.EVERYTHING, journal.around(network), System::nanoTime, this::onStep);
        journal.feed(observation.store(), target);
    }

    private Analysis fresh() {
        return Analysis.withoutTimelines(request, Analysis::systemWallMillis);
    }

    private void onStep(ConsoleState next, Changes changes) {
        long nowNanos = System.nanoTime();
        if (next.link().isLive()) {
            firstLiveNanos = Math.min(firstLiveNanos, nowNanos);
        }
        if (names != null) {
            request.declare(names.follow(next.journal()).declared());
        }
        analysis.accept(next, changes, nowNanos);
    }

    /** Gives these names the monitor's table when the journal arrives, and analyses with their declarations. A monitor keeps its own. */
    public void follow(ReadersNames reader) {
        names = reader;
    }

    /** Has the history read as soon as the server is reached, and again after an internal error. Call this method at most once, before the keys arrive. */
    public void readHistory(Backfill.Preparation preparation) {
        backfill = new Backfill(observation.store(), this::fresh, this::onHistory);
        backfill.prepareWith(preparation);
        backfill.reloadAfter(() -> analysis.scope().failures());
        analysis.setLoadingHistory(history.progress());
    }

    private void onHistory(HistoryOutcome outcome) {
        history = outcome;
        if (outcome instanceof HistoryOutcome.Read(Analysis rebuilt)) {
            analysis = rebuilt;
        }
        analysis.setLoadingHistory(outcome.progress());
    }

    /** Applies the next update from the server, if one arrives within this time. */
    public void advance(long millis) throws InterruptedException {
        var _ = observation.advance(millis);
    }

    /** Returns the analysis. Another one takes its place when the history has been read. */
    public Analysis analysis() {
        return analysis;
    }

    public ConsoleState state() {
        return observation.store().state();
    }

    /** Returns what this reader knows and wants, for as long as no further update is applied. */
    StoredDiagnosis.Reader asReader() {
        return new StoredDiagnosis.Reader(
                observation.store().keys().all(), request.query().declared(), request.thresholds());
    }

    public HistoryOutcome history() {
        return history;
    }

    /**
     * Returns whether this diagnosis knows the history, as far as there is one, and the present keys. The checks must have
     * run on the live keys, because a server with very many keys does not keep all of them in its history.
     */
    public boolean isComplete(Diagnosis diagnosis) {
        return !history.isPending()
                && diagnosis.scope().isLive()
                && diagnosis.scope().toNanos() - firstLiveNanos >= 0;
    }

    /** Returns the time since the start, for timeouts. It stands still while the tunnel waits for the user. */
    long elapsedNanos() {
        return observation.elapsedNanos();
    }

    @Override
    public void close() {
        if (backfill != null) {
            backfill.close();
        }
        observation.close();
    }
}
