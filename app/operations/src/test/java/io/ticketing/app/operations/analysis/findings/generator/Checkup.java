package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The warnings and critical problems that the diagnosis reported at each second of a simulated run, the most important
 * first.
 */
record Checkup(List<FindingsAtSecond> looks) {
    record FindingsAtSecond(long atNanos, List<Finding> activeFindings) {}

    /**
     * Diagnoses a simulated run by feeding the servers' updates into the console's state, as the console's connections
     * do.
     */
    static Checkup of(Run run) {
        AtomicLong now = new AtomicLong(run.signals().getFirst().atNanos());
        Store store = Store.onCallingThread(now::get);
        Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
        store.listen((state, changes) -> analysis.accept(state, changes, now.get()));
        store.dispatch(new Action.TargetChosen(run.target(), false));
        Deque<SignalEntry> signals = new ArrayDeque<>(run.signals());
        return eachSecond(run.endNanos(), analysis, lookNanos -> {
            while (!signals.isEmpty() && signals.element().atNanos() <= lookNanos) {
                SignalEntry next = signals.remove();
                now.set(next.atNanos());
                store.dispatch(new Action.Observed(run.target(), next.node(), next.signal()));
            }
        });
    }

    /** Diagnoses a recording of a run up to this instant. */
    static Checkup of(Recording recording, long endNanos) {
        StoreSeeker seeker = new StoreSeeker(recording, endNanos);
        Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
        seeker.store().listen((state, changes) -> analysis.accept(state, changes, seeker.nowNanos()));
        return eachSecond(endNanos, analysis, lookNanos -> seeker.goTowards(lookNanos, Integer.MAX_VALUE));
    }

    private static Checkup eachSecond(long endNanos, Analysis analysis, LongConsumer feedUntil) {
        List<FindingsAtSecond> looks = new ArrayList<>();
        long firstNanos = VirtualTime.START_NANOS
                + VirtualTime.SECOND
                + (endNanos - VirtualTime.START_NANOS) % VirtualTime.SECOND;
        for (long atNanos = firstNanos; atNanos <= endNanos; atNanos += VirtualTime.SECOND) {
            feedUntil.accept(atNanos);
            looks.add(new FindingsAtSecond(
                    atNanos,
                    analysis.diagnosis(atNanos).active().stream()
                            .filter(finding -> finding.severity() != Severity.NOTICE)
                            .toList()));
        }
        return new Checkup(looks);
    }

    /** Returns every kind of problem, such as {@code hot-key}, that the diagnosis reported at any time. */
    Set<String> kinds() {
        return looks.stream()
                .flatMap(second -> second.activeFindings().stream())
                .map(finding -> finding.kind().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
