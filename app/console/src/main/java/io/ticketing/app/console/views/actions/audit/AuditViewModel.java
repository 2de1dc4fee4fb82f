package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.TableSnapshot;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/** Holds the content of the audit file, which a worker reads on request. Use this class only on the JavaFX thread. */
public final class AuditViewModel {
    private final AuditFile file;
    private final Executor worker;
    private final Executor fx;
    private final ObservableList<AuditRow> rows = FXCollections.observableArrayList();
    private final ReadOnlyObjectWrapper<Note> note = new ReadOnlyObjectWrapper<>(new Note.Nothing());

    /** A message to show next to the rows. */
    sealed interface Note {
        /** There is no message. */
        record Nothing() implements Note {}

        /** Some lines could not be read. */
        record Unreadable(int lines) implements Note {}

        /** The file is longer than the part that is shown, so older requests are only in the file. */
        record FileTruncated() implements Note {}

        /** The file could not be read. */
        record Failed(String cause) implements Note {}
    }

    /**
     * Creates the model without reading the file.
     *
     * @param worker reads the file
     * @param fx runs tasks on the JavaFX thread
     */
    public AuditViewModel(AuditFile file, Executor worker, Executor fx) {
        this.file = file;
        this.worker = worker;
        this.fx = fx;
    }

    Path path() {
        return file.path();
    }

    /** Returns the requests, newest first. */
    ObservableList<AuditRow> rows() {
        return rows;
    }

    ReadOnlyObjectProperty<Note> noteProperty() {
        return note.getReadOnlyProperty();
    }

    /** Reads the file again. */
    void refresh() {
        worker.execute(() -> {
            try {
                AuditFile.Trail trail = file.read();
                List<AuditRow> read = AuditRow.of(trail.lines());
                fx.execute(() -> show(read, trail));
            } catch (IOException failed) {
                showNote(new Note.Failed(failed.toString()));
            }
        });
    }

    /** Returns the table for export. The file is read when the export is written. */
    TableSnapshot captured() {
        return new AuditColumns()
                .sheet(consumer -> RowSource.of(rowsOr(consumer::leaveOut)).forEach(consumer));
    }

    private List<AuditRow> rowsOr(Consumer<Problem> problem) {
        try {
            return AuditRow.of(file.read().lines());
        } catch (IOException unreadable) {
            problem.accept(AppProblem.of("file.unreadable", file.path(), unreadable));
            return List.of();
        }
    }

    private void show(List<AuditRow> read, AuditFile.Trail trail) {
        rows.setAll(read);
        note.set(noteOn(trail));
    }

    private static Note noteOn(AuditFile.Trail trail) {
        if (trail.unreadable() > 0) {
            return new Note.Unreadable(trail.unreadable());
        }
        return trail.cut() ? new Note.FileTruncated() : new Note.Nothing();
    }

    private void showNote(Note what) {
        fx.execute(() -> note.set(what));
    }
}
