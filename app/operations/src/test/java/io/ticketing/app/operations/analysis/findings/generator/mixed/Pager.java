package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Analyses a run while it plays, and notes when each incident begins and ends. */
final class Pager {
    private final Analysis analysis = Analysis.withoutTimelines(new AnalysisRequest(), _ -> 0);
    private final List<Page> ended = new ArrayList<>();
    private final Map<String, Page> open = new HashMap<>();
    private Store store;
    private long nowNanos;

    void accept(Target target, SignalEntry entry) {
        nowNanos = entry.atNanos();
        if (store == null) {
            store = Store.onCallingThread(() -> nowNanos);
            var _ = store.listen((state, changes) -> analysis.accept(state, changes, nowNanos));
            store.dispatch(new Action.TargetChosen(target, false));
        }
        store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
        Set<String> gone = new HashSet<>(open.keySet());
        for (Incident incident : analysis.incidents()) {
            if (!gone.remove(incident.subject())) {
                open.put(incident.subject(), Page.of(incident, nowNanos));
            }
        }
        gone.forEach(subject -> ended.add(open.remove(subject).endedAt(VirtualTime.secondsAt(nowNanos))));
    }

    /** Returns the pages in the order of their beginnings. */
    List<Page> pages() {
        return Stream.concat(ended.stream(), open.values().stream())
                .sorted(Comparator.comparingDouble(Page::from))
                .toList();
    }
}
