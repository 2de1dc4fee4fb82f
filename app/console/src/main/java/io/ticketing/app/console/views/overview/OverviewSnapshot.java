package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.answers.Mutes;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentFindings;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.RecordedNames;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.MissingLeader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that the overview shows for one moment. It is immutable, except for the results of {@code lookup}.
 *
 * @param diagnosis the findings, together with the threshold alarms that no finding at least as severe explains
 * @param linked the id of the incident that a link or a search has led to, which comes first
 * @param faults the faults that this console deliberately causes in the server
 */
public record OverviewSnapshot(
        ConsoleState state,
        InsightSnapshot insight,
        AlarmsSnapshot alarms,
        Diagnosis diagnosis,
        Mutes mutes,
        Optional<String> linked,
        InjectedFaults faults,
        ClockMapping now,
        NameLookup lookup) {

    /** Formats a local monotonic time as a clock time, and includes the date if it is long ago. */
    public String time(long nanos) {
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }

    /** Returns whether the analysis has stopped, so that the lack of findings and alarms means nothing. */
    public boolean hasStopped() {
        return diagnosis.scope().hasStopped();
    }

    /**
     * Returns the active findings. Those confirmed by current data come before those based only on the last data
     * received. A muted one keeps its place, because the operator is about to work with it.
     */
    public List<Finding> activeFindings() {
        return listed().stream().sorted(Comparator.comparing(this::isLastSeen)).toList();
    }

    /** Returns the ended findings, the newest first. None is told as over while its incident is open. */
    public List<Finding> endedFindings() {
        return diagnosis.ended().stream().map(list()::told).toList();
    }

    /** Returns the incidents, and what else has happened on the displayed server. */
    public IncidentList list() {
        return state.target().isPresent() ? insight.list() : IncidentList.NONE;
    }

    public long beginningOf(OverviewRange range) {
        return now.nowNanos() - range.length().toNanos();
    }

    /** Returns the open incidents and the other active findings. What needs action comes first. */
    List<Trouble> troubles() {
        List<Trouble> open = Trouble.openIn(this);
        Stream<Trouble> others = listed().stream()
                .filter(finding -> open.stream().map(Trouble::finding).noneMatch(finding::equals))
                // An incident tells of its causes that have stopped.
                .filter(finding -> !finding.isPaused()
                        || open.stream()
                                .noneMatch(trouble -> IncidentFindings.isToldBy(
                                        trouble.incident().orElseThrow(), finding)))
                .map(finding -> Trouble.of(finding, List.of()));
        return Stream.concat(open.stream(), others)
                .sorted(Comparator.comparing((Trouble trouble) -> !isLinked(trouble))
                        .thenComparing(trouble -> trouble.urgency(this)))
                .toList();
    }

    private boolean isLinked(Trouble trouble) {
        return linked.isPresent() && linked.equals(trouble.incident().map(IncidentRecord::id));
    }

    /** Returns the active findings without the operator's own lock, of which the bar below every view tells already. */
    List<Finding> listed() {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() != FindingKind.OWN_LOCK || lookup.isForOthers())
                .toList();
    }

    boolean isMuted(Finding finding) {
        return mutes.isQuiet(finding);
    }

    /** Returns the active findings that are not muted, the most important first. */
    List<Finding> unanswered() {
        return listed().stream().filter(finding -> !isMuted(finding)).toList();
    }

    /** Returns the open incidents whose causes are not muted, the worst first. */
    List<Trouble> unansweredIncidents() {
        return Trouble.openIn(this).stream()
                .filter(trouble -> !isMuted(trouble.finding()))
                .toList();
    }

    /** Says when a finding was muted and whether it has become worse, or returns an empty string. */
    public String answer(Finding finding) {
        Texts texts = Texts.forPackageOf(OverviewSnapshot.class);
        return mutes.of(finding)
                .map(known -> texts.text(known.hasLapsed() ? "answer.lapsed" : "answer.given", time(known.atNanos())))
                .orElse("");
    }

    /** Returns the active findings, followed by the ended ones. */
    public List<Finding> allFindings() {
        return Stream.concat(activeFindings().stream(), endedFindings().stream())
                .toList();
    }

    /** Returns this snapshot for a file that other people read. */
    public OverviewSnapshot exported() {
        return with(new ExportedNames(lookup));
    }

    /** Returns this snapshot with the names that a monitor has given to the hosts of an incident. */
    OverviewSnapshot about(Trouble trouble) {
        return trouble.incident()
                .map(incident -> with(new RecordedNames(lookup, incident)))
                .orElse(this);
    }

    private OverviewSnapshot with(NameLookup names) {
        return new OverviewSnapshot(state, insight, alarms, diagnosis, mutes, linked, faults, now, names);
    }

    /** Returns a formatter that describes incidents as of this snapshot's time. */
    public IncidentRowFormatter rows() {
        return new IncidentRowFormatter(lookup, now);
    }

    /** Returns a formatter that describes findings as of this snapshot's time. */
    public FindingFormatter formatter() {
        return new FindingFormatter(lookup, now);
    }

    /**
     * Returns whether current data about the keys is arriving. It checks the connection as well as the diagnosis,
     * because the diagnosis learns of a lost connection slightly later.
     */
    boolean seesKeys() {
        return diagnosis.examined().isLive() && state.link().isLive();
    }

    /** Returns whether the keys are current, but the diagnosis cannot tell yet what they mean, and shows no earlier finding about them. */
    boolean awaitsFindings() {
        boolean isComplete = seesKeys() && diagnosis.examined().loading().isEmpty();
        return state.link().isLive() && !isComplete && listed().stream().noneMatch(this::isLastSeen);
    }

    /**
     * Returns whether a finding was active when data about the keys stopped arriving, so that it is unknown whether it
     * still is.
     */
    boolean isLastSeen(Finding finding) {
        boolean isAboutNodes = finding.nextStep() instanceof NextStep.ShowNodes
                || finding.nextStep() instanceof NextStep.CheckConnection;
        boolean isConfirmed = finding.isFromJournal() ? state.link().isLive() : seesKeys();
        return finding.isActive() && !isAboutNodes && !isConfirmed;
    }

    /** Returns the advice of a finding, unless that is a force release which cannot be made or justified now. */
    LinkedText advice(Finding finding) {
        if (!(finding.nextStep() instanceof NextStep.Release && isLastSeen(finding))) {
            return formatter().besideFigures().linkedAdvice(finding);
        }
        boolean lacksMajority = state.nodes().missingLeader().orElse(null) instanceof MissingLeader.NoMajority;
        return new LinkedText.Builder()
                .build(Texts.forPackageOf(OverviewSnapshot.class)
                        .text(lacksMajority ? "advice.majority" : "advice.unconfirmed"));
    }

    /** Returns whether a critical finding says that the service itself is down. */
    public boolean isServiceDown() {
        return diagnosis.active().stream()
                .anyMatch(finding -> finding.severity() == Severity.CRITICAL
                        && (finding.kind() == FindingKind.NO_LEADER
                                || finding.kind() == FindingKind.STALLED
                                || finding.kind() == FindingKind.UNREACHABLE));
    }

    /** Formats when a finding started, with a note if it has ended or is based only on the last data received. */
    public String when(Finding finding) {
        Texts texts = Texts.forPackageOf(OverviewSnapshot.class);
        String when = formatter().period(finding);
        if (!finding.isActive()) {
            return texts.text("when.over", when);
        }
        return isLastSeen(finding)
                ? texts.text("when.seen", when, time(diagnosis.scope().toNanos()))
                : when;
    }
}
