package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.Judge;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What the views or a command want from an {@link Analysis}: the statistics to compute and the thresholds to watch. It
 * outlives an analysis that is replaced by one that reaches further back. This class is thread-safe.
 */
public final class AnalysisRequest {
    private volatile InsightQuery query;
    private volatile List<Threshold> thresholds;
    private volatile Optional<Judge> monitor = Optional.empty();

    /** Asks for the default statistics, and watches no threshold. */
    public AnalysisRequest() {
        this(InsightQuery.DEFAULT, List.of());
    }

    public AnalysisRequest(InsightQuery query, List<Threshold> thresholds) {
        this.query = query;
        this.thresholds = List.copyOf(thresholds);
    }

    public InsightQuery query() {
        return query;
    }

    public synchronized void query(UnaryOperator<InsightQuery> change) {
        query = change.apply(query);
    }

    /** Sets what the table of names says about keys. */
    public void declare(DeclaredKeys declared) {
        query(asked -> asked.withDeclared(declared));
    }

    public List<Threshold> thresholds() {
        return thresholds;
    }

    public void watch(List<Threshold> next) {
        thresholds = List.copyOf(next);
    }

    /** Says that the analysis is that of this monitor, and not a reader's. Call it before the analysis begins. */
    public void setMonitor(Judge identity) {
        monitor = Optional.of(identity);
    }

    /**
     * Returns whether the analysis must not go on from what a built-in monitor has concluded. An operator's monitor does so
     * only as the judge. One that cannot write has paged for its own conclusions, and must find those again after a restart.
     */
    boolean ignoresBuiltIn(Journal journal) {
        return monitor.filter(own -> !own.getBuiltIn()).isPresent() && !isJudgeOf(journal);
    }

    boolean isOfMonitor() {
        return monitor.isPresent();
    }

    boolean isJudgeOf(Journal journal) {
        return isOfMonitor() && journal.judge().map(Judge::getId).equals(monitor.map(Judge::getId));
    }

    /** Returns the access through which views change this request and read these results. */
    public InsightSource insightsFrom(Supplier<InsightSnapshot> results) {
        return insightsFrom(results, () -> {});
    }

    InsightSource insightsFrom(Supplier<InsightSnapshot> results, Runnable afterQuery) {
        return new InsightSource() {
            @Override
            public InsightSnapshot newest() {
                return results.get();
            }

            @Override
            public void query(UnaryOperator<InsightQuery> change) {
                AnalysisRequest.this.query(change);
                afterQuery.run();
            }
        };
    }

    /** Returns the access through which views change the thresholds and read these alarms. */
    public AlarmSource alarmsFrom(Supplier<AlarmsSnapshot> results) {
        return new AlarmSource() {
            @Override
            public AlarmsSnapshot newest() {
                return results.get();
            }

            @Override
            public void watch(List<Threshold> next) {
                AnalysisRequest.this.watch(next);
            }
        };
    }
}
