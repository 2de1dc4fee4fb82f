package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;

/** Prints what a monitor would have printed while a recording was made. This class is not thread-safe. */
final class MonitorReplay {
    private static final ConsoleLinks NO_LINKS = _ -> "";

    private final NameLookup names;
    private final MonitorLog log;
    private final ReportedFindings findings = new ReportedFindings(NO_LINKS);
    private final ReportedIncidents incidents;
    private boolean wouldAlert;
    private boolean hasFailed;
    private long events;

    MonitorReplay(NameLookup names, MonitorLog log) {
        this.names = names;
        this.log = log;
        this.incidents = new ReportedIncidents(NO_LINKS, log);
    }

    /** Returns whether the log has an incident or, if it is one of findings, more than a notice. */
    boolean play(Recording recording, List<Threshold> thresholds) {
        RecordingAssessor.follow(
                recording,
                names.declared(),
                thresholds,
                (analysis, nanos) -> report(analysis, new ClockMapping(nanos, recording.wallMillis(nanos))));
        return wouldAlert;
    }

    /** Returns whether an internal error may have hidden a problem. */
    boolean hasFailed() {
        return hasFailed;
    }

    private void report(Analysis analysis, ClockMapping now) {
        boolean isObserving = analysis.scope().isLive()
                && DiagnosisFaults.blindness(analysis.scope(), now.nowNanos()).isEmpty();
        hasFailed |= analysis.scope().hasFailed();
        events = analysis.scope().events();
        switch (log) {
            case IncidentLog _ -> {
                incidents.update(analysis.incidents(), isObserving, names, now);
                wouldAlert |= !analysis.incidents().isEmpty();
            }
            case FindingLog _ -> {
                Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
                findings.update(diagnosis, true, isObserving, names, now)
                        .forEach(change -> log.print(change, names, now));
                wouldAlert |= diagnosis.needsAttention();
            }
        }
    }

    /** Says what was examined, so that empty output is not mistaken for a healthy server. */
    String conclusion(Recording recording) {
        String length = Formats.duration(recording.endNanos() - recording.startNanos());
        int open = incidents.open().size();
        return "The recording covers " + length + ", and has " + Formats.counted(events, "event") + ". "
                + (!wouldAlert
                        ? "No incident began."
                        : open == 0
                                ? "Every incident has ended."
                                : "At its end, " + Formats.counted(open, "incident") + (open == 1 ? " was" : " were")
                                        + " still open.");
    }
}
