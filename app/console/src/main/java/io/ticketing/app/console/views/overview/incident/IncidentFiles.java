package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.overview.ActivityCharts;
import io.ticketing.app.console.views.timeline.TimelinePicture;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Writes an incident report as an HTML page and a recording into a directory, under file names that are not yet taken.
 *
 * @param saveLastHour writes the recording; if that fails, the page gives the reason
 */
public record IncidentFiles(
        Path folder, InsightSource source, AuditFile audit, Function<Path, CompletableFuture<Void>> saveLastHour) {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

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
        Files.createDirectories(folder);
        String name = freeName("incident-" + STAMP.format(incident.moment().atZone(ZoneId.systemDefault())));
        IncidentRecording recording = record(name + ".rec", incident);
        String html = new IncidentPage(incident).write(timeLine, audit, recording);
        Path page = folder.resolve(name + ".html");
        WholeFile.writeDocument(page, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
        return new Saved(page, recording);
    }

    private String freeName(String wanted) {
        String name = wanted;
        for (int number = 2;
                Files.exists(folder.resolve(name + ".html")) || Files.exists(folder.resolve(name + ".rec"));
                number++) {
            name = wanted + "-" + number;
        }
        return name;
    }

    private IncidentRecording record(String name, Incident incident) throws IOException, InterruptedException {
        Path file = folder.resolve(name);
        try {
            saveLastHour.apply(file).get();
            return new IncidentRecording.Written(name, RecordingCoverage.of(file), incident.period());
        } catch (ExecutionException failed) {
            return new IncidentRecording.Missing(Problem.from(Objects.requireNonNullElse(failed.getCause(), failed)));
        } catch (InvalidRecordingException empty) {
            Files.delete(file);
            return new IncidentRecording.Missing(empty.problem());
        }
    }
}
