package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.output.export.DatedName;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.recording.replay.RecordingCoverage.Period;
import io.ticketing.app.operations.recording.replay.SavedIncident;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.recording.proto.ForceRelease;
import io.ticketing.recording.proto.IncidentNotes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Writes an incident report as an HTML page and a recording into a directory, under file names that are not yet taken.
 *
 * @param recorder writes a recording that has this period, as far as it can; if that fails, the page gives the reason
 */
public record IncidentFiles(
        Path folder,
        AuditFile audit,
        Supplier<NameTable> names,
        BiFunction<Period, Path, CompletableFuture<Void>> recorder) {
    /** The saved page, and what became of its recording. */
    record Saved(Path page, IncidentRecording recording) {}

    /** Saves the incident. This method blocks while it waits for the server and the disk. */
    Saved save(Incident incident) throws IOException, InterruptedException {
        Instant dated =
                Instant.ofEpochMilli(incident.isTrouble() ? incident.during().fromMillis() : incident.nowMillis());
        String name = DatedName.free(folder, SavedIncident.FILE_PREFIX, dated, ".html", ".rec");
        IncidentRecording recording = record(name + ".rec", incident);
        RecordedEvidence evidence = recording instanceof IncidentRecording.Written written
                ? RecordedEvidence.read(folder.resolve(written.fileName()), incident)
                : RecordedEvidence.NONE;
        String html = new IncidentPage(incident).write(audit, recording, evidence);
        Path page = folder.resolve(name + ".html");
        WholeFile.writeDocument(page, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
        return new Saved(page, recording);
    }

    private IncidentRecording record(String name, Incident incident) throws IOException, InterruptedException {
        Path file = folder.resolve(name);
        try {
            recorder.apply(incident.recorded(), file).get();
            RecordingCoverage coverage = RecordingCoverage.of(file);
            Period wanted =
                    new Period(incident.around().fromMillis(), incident.during().toMillis());
            if (!incident.goesOn() && coverage.lackingOf(wanted).contains(wanted)) {
                Files.delete(file);
                return new IncidentRecording.Missing(AppProblem.of("past.gone"));
            }
            Recording.appendNotes(file, notesOf(incident, coverage));
            return new IncidentRecording.Written(name, coverage, toldOf(incident), incident.nowMillis());
        } catch (ExecutionException failed) {
            return new IncidentRecording.Missing(Problem.from(Objects.requireNonNullElse(failed.getCause(), failed)));
        } catch (InvalidRecordingException empty) {
            Files.delete(file);
            return new IncidentRecording.Missing(empty.problem());
        }
    }

    /** A server may be younger than an hour, so a page without trouble tells only of the time that was examined. */
    private static Period toldOf(Incident incident) {
        OverviewSnapshot snapshot = incident.snapshot();
        return incident.isTrouble()
                ? incident.during()
                : new Period(
                        snapshot.now().wallMillisAt(snapshot.diagnosis().scope().fromNanos()), incident.nowMillis());
    }

    /** An incident that is saved from the past goes on in its recording, and so do the force releases. */
    private IncidentNotes notesOf(Incident incident, RecordingCoverage coverage) {
        Period around = incident.around();
        Period period = new Period(around.fromMillis(), Math.max(coverage.toMillis(), around.toMillis()));
        return IncidentNotes.newBuilder()
                .setWallMillis(incident.openingMillis())
                .setServer(incident.server().name())
                .setOperator(System.getProperty("user.name", ""))
                .setHeadline(incident.headline())
                .setNamesYaml(names.get().toYaml())
                .addAllForceReleases(forceReleasesOf(incident, period))
                .build();
    }

    static boolean isForceRelease(AuditRow row) {
        return row.asked().action().equals("force release") && row.outcome().equals("released");
    }

    private List<ForceRelease> forceReleasesOf(Incident incident, Period period) {
        try {
            return incident.actionsIn(audit, period).reversed().stream()
                    .filter(IncidentFiles::isForceRelease)
                    .map(row -> ForceRelease.newBuilder()
                            .setWallMillis(row.wallMillis().orElseThrow())
                            .setKey(row.asked().key())
                            .setFencingToken(Long.parseUnsignedLong(row.asked().tokenSeen()))
                            .setOperator(row.asked().operator())
                            .setReason(row.asked().reason())
                            .build())
                    .toList();
        } catch (IOException | NumberFormatException unreadable) {
            // The page says that the audit file cannot be read, and the recording is worth saving without it.
            return List.of();
        }
    }
}
