package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.diagnosis.FindingWords;
import io.ticketing.app.diagnosis.NextStep;
import io.ticketing.app.diagnosis.Scope;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.ui.drill.OwnFaults;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * All that the overview shows of one moment. Immutable, but for the names.
 *
 * @param diagnosis the findings, together with the alarms that none of them explains
 * @param faults what this console does to the server on purpose
 */
public record Situation(
        ConsoleState state,
        InsightSnapshot insight,
        AlarmsSnapshot alarms,
        Diagnosis diagnosis,
        OwnFaults faults,
        Instants now,
        Names names) {
    private static final long UNAMBIGUOUS_NANOS = TimeUnit.HOURS.toNanos(12);

    /** Returns the clock time of a local monotonic instant, with its date if it is long ago. */
    public String time(long nanos) {
        long millis = now.wallMillisAt(nanos);
        return now.nowNanos() - nanos < UNAMBIGUOUS_NANOS
                ? Formats.clockTime(millis)
                : Formats.dateTime(Instant.ofEpochMilli(millis));
    }

    /** Returns the alarms that stand, then those that ended. */
    public List<Alarm> allAlarms() {
        return Stream.concat(alarms.current().stream(), alarms.ended().stream()).toList();
    }

    /** Returns the findings that stand. Those that are known of now come before those that are only as last seen. */
    public List<Finding> standing() {
        return diagnosis.standing().stream()
                .sorted(Comparator.comparing(this::isLastSeen))
                .toList();
    }

    /** Returns the findings that stand, then those that ended. */
    public List<Finding> allFindings() {
        return Stream.concat(standing().stream(), diagnosis.ended().stream()).toList();
    }

    /** Returns the wording of findings for this moment. */
    public FindingWords words() {
        return new FindingWords(names, now);
    }

    /** Returns whether the keys are seen now. The diagnosis learns of a lost connection a moment after the state does. */
    boolean seesKeys() {
        return diagnosis.scope().sight() == Scope.Sight.LIVE && state.link().isLive();
    }

    /** Returns whether a finding stood when the keys were last seen, so that nobody knows whether it still does. */
    boolean isLastSeen(Finding finding) {
        boolean isAboutNodes = finding.nextStep() instanceof NextStep.ShowNodes
                || finding.nextStep() instanceof NextStep.CheckConnection;
        return finding.stands() && !isAboutNodes && !seesKeys();
    }

    /** Returns since when a finding stands, and says so if it is over or only as last seen. */
    public String when(Finding finding) {
        Texts texts = Texts.beside(Situation.class);
        String when = words().when(finding);
        if (!finding.stands()) {
            return texts.text("when.over", when);
        }
        return isLastSeen(finding)
                ? texts.text("when.seen", when, time(diagnosis.scope().heardNanos()))
                : when;
    }

    /** Returns the finding's advice; it is empty where it speaks of releasing a grant whose trouble is over. */
    public String advice(Finding finding) {
        boolean advisesRelease = Set.of(FindingKind.HANGING_HOLDER, FindingKind.DEAD_HOLDER, FindingKind.ORPHANED_GRANT)
                .contains(finding.kind());
        return !finding.stands() && advisesRelease ? "" : words().advice(finding);
    }
}
