package io.ticketing.app.console.shell.export;

import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ExportListener;
import io.ticketing.app.operations.output.export.ExportOutcome;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.Exporter;
import io.ticketing.app.operations.output.export.Picture;
import io.ticketing.app.operations.output.export.PictureFormat;
import io.ticketing.app.operations.output.export.TableFormat;
import io.ticketing.app.operations.output.export.TableSnapshot;
import io.ticketing.file.PathText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/**
 * Holds what to export, in which format and to which file. An export contains the data as it was when the export
 * started. Use this class only on the JavaFX thread; only the worker accesses the disk.
 */
final class ExportViewModel {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT);

    private final ExportEnvironment environment;
    private final BiFunction<Drawing, PictureFormat, Picture> painter;
    private final Executor worker;
    private final Executor fx;
    private final List<Exportable> offers;
    private final Supplier<InsightSnapshot> insight;
    private final ObjectProperty<Exportable> chosen;
    private final ObjectProperty<TableFormat> tableFormat = new SimpleObjectProperty<>(TableFormat.CSV);
    private final ObjectProperty<PictureFormat> pictureFormat = new SimpleObjectProperty<>(PictureFormat.SVG);
    private final StringProperty file = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<ExportStatus> note = new ReadOnlyObjectWrapper<>(new ExportStatus.Idle());
    private String suggested = "";
    private ExportProgress newest = new ExportProgress();

    /** Reports the progress of one export from the worker, and lets the worker check whether it was stopped. */
    private final class ExportProgress implements ExportListener {
        private volatile boolean isStopped;

        @Override
        public void rowsWritten(long rows) {
            fx.execute(() -> note.set(new ExportStatus.Running(rows)));
        }

        @Override
        public boolean shouldContinue() {
            return !isStopped;
        }
    }

    /**
     * The directory, time zone and current time of an export.
     *
     * @param folder the directory for files that are typed without one
     * @param zone the time zone of all exported times
     */
    record ExportEnvironment(Path folder, ZoneId zone, Instant now) {}

    /**
     * Creates the model.
     *
     * @param offers what can be exported; there must be at least one, and the first is preselected
     * @param insight supplies the newest results of the analysis
     * @param painter converts a drawing to a picture
     */
    ExportViewModel(
            List<Exportable> offers,
            Supplier<InsightSnapshot> insight,
            ExportEnvironment environment,
            BiFunction<Drawing, PictureFormat, Picture> painter,
            Executor worker,
            Executor fx) {
        this.offers = List.copyOf(offers);
        this.insight = insight;
        this.environment = environment;
        this.painter = painter;
        this.worker = worker;
        this.fx = fx;
        this.chosen = new SimpleObjectProperty<>(offers.getFirst());
        chosen.addListener(_ -> suggest());
        tableFormat.addListener(_ -> suggest());
        pictureFormat.addListener(_ -> suggest());
        file.addListener((_, _, typed) -> onFileTyped(typed));
        suggest();
    }

    List<Exportable> offers() {
        return offers;
    }

    ObjectProperty<Exportable> chosenProperty() {
        return chosen;
    }

    ObjectProperty<TableFormat> tableFormatProperty() {
        return tableFormat;
    }

    ObjectProperty<PictureFormat> pictureFormatProperty() {
        return pictureFormat;
    }

    StringProperty fileProperty() {
        return file;
    }

    ReadOnlyObjectProperty<ExportStatus> noteProperty() {
        return note.getReadOnlyProperty();
    }

    boolean isTable() {
        return chosen.get() instanceof Exportable.Table;
    }

    /** Selects the format that matches the typed file extension. */
    private void onFileTyped(String typed) {
        if (!isRunning()) {
            note.set(new ExportStatus.Idle());
        }
        TableFormat.of(typed).ifPresent(tableFormat::set);
        PictureFormat.of(typed).ifPresent(pictureFormat::set);
    }

    /** Suggests a file name. A name that the user has typed is kept, and only its extension changes. */
    private void suggest() {
        String extension =
                isTable() ? tableFormat.get().extension() : pictureFormat.get().extension();
        String before = suggested;
        String time = NAME.format(environment.now().atZone(environment.zone()));
        suggested = environment
                .folder()
                .resolve("ticketing-" + chosen.get().id() + "-" + time + "." + extension)
                .toString();
        boolean isOwn = !file.get().isBlank() && !file.get().equals(before);
        file.set(isOwn ? file.get().replaceFirst("\\.(csv|jsonl|svg|png)$", "." + extension) : suggested);
    }

    /** Starts the export unless one is running. It never overwrites a file, however often it is called. */
    void export() {
        start(false);
    }

    /** Overwrites the file that the note says exists. Does nothing under any other note. */
    void replace() {
        if (note.get() instanceof ExportStatus.FileExists) {
            start(true);
        }
    }

    private void start(boolean mayReplace) {
        if (isRunning()) {
            return;
        }
        Optional<ExportStatus> missing = MissingContent.of(chosen.get(), insight.get());
        if (missing.isPresent()) {
            note.set(missing.get());
            return;
        }
        Path to;
        try {
            to = environment.folder().resolve(PathText.readPasted(file.get()));
        } catch (InvalidPathException _) {
            note.set(new ExportStatus.InvalidFileName(file.get()));
            return;
        }
        newest = new ExportProgress();
        Function<Exporter, ExportOutcome> writing = writing(to, newest);
        note.set(new ExportStatus.Running(0));
        worker.execute(() -> {
            ExportStatus said = !mayReplace && Files.isRegularFile(to)
                    ? new ExportStatus.FileExists(to)
                    : new ExportStatus.Ended(writing.apply(new Exporter(environment.zone())));
            fx.execute(() -> note.set(said));
        });
    }

    /** Asks the running export to stop. It does not wait for that. */
    void stop() {
        newest.isStopped = true;
    }

    boolean isRunning() {
        return note.get() instanceof ExportStatus.Running;
    }

    private Function<Exporter, ExportOutcome> writing(Path to, ExportListener listener) {
        return switch (chosen.get()) {
            case Exportable.Table table -> {
                TableSnapshot captured = table.now().get();
                TableFormat format = tableFormat.get();
                yield exporter -> exporter.write(captured.sheet(), format, to, listener);
            }
            case Exportable.Chart chart -> {
                Picture picture = painter.apply(chart.drawing().get(), pictureFormat.get());
                yield exporter -> exporter.write(picture, to);
            }
        };
    }
}
