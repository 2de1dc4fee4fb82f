package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;

/** Measures made-up grants and leaders as a drill measures real ones. Its time begins at 0. */
public final class ScriptedLoad {
    private final OperationCounts counts = new OperationCounts(0, 1);
    private final RecentGaps gaps = new RecentGaps();
    private final List<Long> leaders = new ArrayList<>();
    private long id;

    public void grant(long atNanos) {
        id++;
        Request request = new Request.Acquire(KeySet.of(Key.of("a")), id, 0, 3_000_000_000L);
        counts.andThen(gaps).accept(new Operation(id, "w", request, atNanos - 1, atNanos, new Outcome.Granted(id)));
    }

    public void newLeader(long atNanos) {
        leaders.add(atNanos);
    }

    /** Returns the gaps that a drill passes to the console while it runs. */
    public List<GrantGap> gaps() {
        return gaps.all();
    }

    public DrillResult result(Injection fault, long endNanos) {
        return new Measurements(
                        History.of(List.of()), counts, fault.undoneNanos().orElse(endNanos), endNanos, fault, leaders)
                .result(new QueueProbe.Order(List.of(), List.of()));
    }
}
