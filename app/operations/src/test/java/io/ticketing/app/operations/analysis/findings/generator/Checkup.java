package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The findings that the diagnosis reported at each second of a simulated run, the most important
 * first.
 */
public record Checkup(List<FindingsAtSecond> looks) {
    public record FindingsAtSecond(long atNanos, List<Finding> findings) {
        /** Returns the warnings and critical problems. */
        public List<Finding> warnings() {
            return findings.stream()
                    .filter(finding -> finding.severity() != Severity.NOTICE)
                    .toList();
        }

        /** Returns the time, and a line with the sentences of each of these findings. */
        public String describe(List<Finding> chosen) {
            FindingFormatter formatter = new FindingFormatter(
                    NameTable.EMPTY,
                    new ClockMapping(atNanos, VirtualTime.wallAt(atNanos).toEpochMilli()));
            return String.format(Locale.ROOT, "at %.1f s", VirtualTime.secondsAt(atNanos))
                    + (chosen.isEmpty() ? " no warning stands" : "")
                    + chosen.stream()
                            .map(finding -> "\n    " + finding.severity() + " "
                                    + finding.kind().id() + ": " + formatter.summary(finding))
                            .collect(Collectors.joining());
        }
    }

    /**
     * Diagnoses a simulated run by feeding the servers' updates into the console's state, as the console's connections
     * do.
     */
    public static Checkup of(Run run) {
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
    public static Checkup of(Recording recording, long endNanos) {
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
            looks.add(new FindingsAtSecond(atNanos, analysis.diagnosis(atNanos).active()));
        }
        return new Checkup(looks);
    }

    /** Returns a line for each warning at each second. */
    public List<String> outline() {
        return looks.stream()
                .flatMap(second -> second.warnings().stream()
                        .map(finding -> second.atNanos() + " " + finding.severity() + " "
                                + finding.kind().id() + " " + finding.subject()))
                .toList();
    }

    /** Returns every kind of problem, such as {@code hot-key}, that the diagnosis warned of at any time. */
    public Set<String> kinds() {
        return looks.stream()
                .flatMap(second -> second.warnings().stream())
                .map(finding -> finding.kind().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
