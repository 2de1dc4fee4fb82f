package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.UsualEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A monitor's analysis, the journal that it writes, and the history from which a later reader starts. */
public final class Monitored {
    public static final ClockMapping CLOCK = new ClockMapping(
            VirtualTime.START_NANOS, VirtualTime.wallAt(VirtualTime.START_NANOS).toEpochMilli());

    private final List<Step> steps = new ArrayList<>();
    private final List<JournalEntry> written = new ArrayList<>();
    private final List<Analysis> readers = new ArrayList<>();
    private final List<Analysis> withoutJournal = new ArrayList<>();
    private Analysis monitor;
    private Journal journal = Journal.of(CLOCK, List.of());

    private record Step(ConsoleState state, Changes changes, long atNanos) {}

    public Monitored(Analysis monitor) {
        this.monitor = monitor;
        readers.add(monitor);
    }

    public void accept(ConsoleState state, Changes changes, long atNanos) {
        steps.add(new Step(state, changes, atNanos));
        readers.forEach(reader -> reader.accept(state.withJournal(journal), changes, atNanos));
        withoutJournal.forEach(reader -> reader.accept(state, changes, atNanos));
        write(monitor == null ? List.of() : monitor.usualEntries(atNanos));
    }

    /** Stores entries, which the readers get with the next update. */
    public void write(List<JournalEntry> entries) {
        written.addAll(entries);
        journal = journal.with(entries);
    }

    /** Lets an analysis follow from the first update on. Without the journal, it sees a server that has no monitor. */
    public void follow(Analysis reader, boolean hasJournal) {
        (hasJournal ? readers : withoutJournal).add(reader);
    }

    public void leave(Analysis reader) {
        readers.remove(reader);
    }

    /** Returns the state of the last update. */
    public ConsoleState state() {
        return steps.getLast().state();
    }

    /** Lets a new analysis follow, after these seconds of history. Without the journal at first, it gets that with the next update. */
    public Analysis arrive(AnalysisRequest request, double historySeconds, boolean hasJournalAtFirst) {
        Analysis reader = new Analysis(request, CLOCK::wallMillisAt);
        long fromNanos = steps.getLast().atNanos() - VirtualTime.nanos(historySeconds);
        Journal known = hasJournalAtFirst ? withPresentClock() : Journal.ASKED;
        List<Step> before =
                steps.stream().filter(step -> step.atNanos() <= fromNanos).toList();
        KeyMirror keys = new KeyMirror();
        before.forEach(step -> keys.apply(step.changes()));
        Step first = before.isEmpty() ? steps.getFirst() : before.getLast();
        reader.accept(ConsoleState.EMPTY.withTarget(first.state().target()), Changes.allGone(), first.atNanos());
        reader.accept(first.state().withJournal(known), keys.asChanges(), first.atNanos());
        steps.subList(before.size(), steps.size())
                .forEach(step -> reader.accept(step.state().withJournal(known), step.changes(), step.atNanos()));
        readers.add(reader);
        return reader;
    }

    private Journal withPresentClock() {
        long nowNanos = steps.getLast().atNanos();
        journal = journal.withClock(new ClockMapping(nowNanos, CLOCK.wallMillisAt(nowNanos)));
        return journal;
    }

    /** Lets this reader write the journal from now on, or nobody if it is null. */
    public void setMonitor(Analysis reader) {
        monitor = reader;
    }

    public Journal journal() {
        return journal;
    }

    /** Replaces each entry of what is usual. */
    public void rewrite(UnaryOperator<UsualEntry> change) {
        journal = Journal.of(
                journal.clock(),
                journal.all()
                        .map(entry -> entry.toBuilder()
                                .setUsual(change.apply(entry.getUsual()))
                                .build())
                        .toList());
    }

    /** Returns every version that was written, oldest first. */
    public List<JournalEntry> written() {
        return written;
    }
}
