package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.overview.ActivityCharts;
import io.ticketing.app.console.views.overview.Verdict;
import io.ticketing.app.console.views.timeline.TimelinePicture;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.DatedName;
import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.recording.replay.SavedIncident;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.recording.proto.ForceRelease;
import io.ticketing.recording.proto.IncidentNotes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes an incident report as an HTML page and a recording into a directory, under file names that are not yet taken.
 *
 * @param saveLastHour writes the recording; if that fails, the page gives the reason
 */
public record IncidentFiles(
        Path folder,
        InsightSource source,
        AuditFile audit,
        Supplier<NameTable> names,
        Function<Path, CompletableFuture<Void>> saveLastHour) {
    /** The saved page, and what became of its recording. */
    record Saved(Path page, IncidentRecording recording) {}

    /** Saves the incident. This method blocks while it waits for the server and the disk. */
    Saved save(Incident incident) throws IOException, InterruptedException {
        List<Key> keys = incident.keys();
        Optional<Drawing> timeLine = keys.isEmpty()
                ? Optional.empty()
                : TimelinePicture.of(
                        source,
                        keys.getFirst(),
                        new ActivityCharts(incident.snapshot()).spanNanos(),
                        incident.snapshot().now(),
                        incident.snapshot().lookup());
        String name = DatedName.free(folder, SavedIncident.FILE_PREFIX, incident.moment(), ".html", ".rec");
        IncidentRecording recording = record(name + ".rec", incident);
        String html = new IncidentPage(incident).write(timeLine, audit, recording);
        Path page = folder.resolve(name + ".html");
        WholeFile.writeDocument(page, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
        return new Saved(page, recording);
    }

    private IncidentRecording record(String name, Incident incident) throws IOException, InterruptedException {
        Path file = folder.resolve(name);
        try {
            saveLastHour.apply(file).get();
            RecordingCoverage coverage = RecordingCoverage.of(file);
            Recording.appendNotes(file, notesOf(incident, coverage));
            return new IncidentRecording.Written(name, coverage, incident.period());
        } catch (ExecutionException failed) {
            return new IncidentRecording.Missing(Problem.from(Objects.requireNonNullElse(failed.getCause(), failed)));
        } catch (InvalidRecordingException empty) {
            Files.delete(file);
            return new IncidentRecording.Missing(empty.problem());
        }
    }

    /** An incident that is saved from the past goes on in its recording, and so do the force releases. */
    private IncidentNotes notesOf(Incident incident, RecordingCoverage coverage) {
        Instant until = Instant.ofEpochMilli(
                Math.max(coverage.toMillis(), incident.moment().toEpochMilli()));
        return IncidentNotes.newBuilder()
                .setWallMillis(incident.moment().toEpochMilli())
                .setServer(incident.server().name())
                .setOperator(System.getProperty("user.name", ""))
                .setHeadline(Verdict.of(incident.snapshot()).headline())
                .setNamesYaml(names.get().toYaml())
                .addAllForceReleases(forceReleasesOf(incident, until))
                .build();
    }

    private List<ForceRelease> forceReleasesOf(Incident incident, Instant until) {
        try {
            return incident.actionsIn(audit, until).stream()
                    .filter(row -> row.asked().action().equals("force release")
                            && row.outcome().equals("released"))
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
