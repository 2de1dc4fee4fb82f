package io.ticketing.app.console.views.actions.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.output.export.ExportListener;
import io.ticketing.app.operations.output.export.ExportOutcome;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.Exporter;
import io.ticketing.app.operations.output.export.TableFormat;
import io.ticketing.app.operations.output.export.TableSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditViewModelTest {
    private static final int MORE_THAN_IS_READ_BYTES = 17 << 20;

    @TempDir
    private Path folder;

    @Test
    void onlyTheEndOfALongFileIsShownWithANote() throws IOException {
        AuditFile file = new AuditFile(folder.resolve("audit.jsonl"));
        file.append(asked("an old one"));
        Files.writeString(file.path(), Files.readString(file.path()) + "\n".repeat(MORE_THAN_IS_READ_BYTES));
        file.append(asked("a new one"));
        AuditViewModel model = new AuditViewModel(file, Runnable::run, Runnable::run);
        model.refresh();

        assertThat(model.rows()).extracting(row -> row.asked().id()).containsExactly("a new one");
        assertThat(model.noteProperty().get()).isEqualTo(new AuditViewModel.Note.FileTruncated());
    }

    /** The view may never have been opened, or not since the file last changed. */
    @Test
    void theExportReadsTheFileWhenItIsWritten() {
        AuditFile file = new AuditFile(folder.resolve("audit.jsonl"));
        TableSnapshot captured = new AuditViewModel(file, Runnable::run, Runnable::run).captured();
        file.append(asked("a"));

        assertThat(ExportedText.csv(captured.sheet()))
                .hasSize(2)
                .last()
                .asString()
                .contains(",release,order:1,");
    }

    @Test
    void aFileThatCannotBeReadIsNamedInTheOutcomeOfItsExport() throws IOException {
        Path unreadable = Files.createDirectory(folder.resolve("audit.jsonl"));
        AuditViewModel model = new AuditViewModel(new AuditFile(unreadable), Runnable::run, Runnable::run);
        Path to = folder.resolve("a.csv");

        assertThat(new Exporter(ZoneOffset.UTC)
                        .write(model.captured().sheet(), TableFormat.CSV, to, ExportListener.SILENT))
                .isInstanceOfSatisfying(ExportOutcome.Written.class, written -> assertThat(written.leftOut())
                        .singleElement()
                        .asString()
                        .startsWith(unreadable + " cannot be read: "));
    }

    private static AuditLine asked(String id) {
        return new AuditLine(
                id,
                AuditLine.Stage.INTENT,
                "",
                "",
                "",
                "",
                "release",
                "order:1",
                List.of(),
                "12",
                "",
                "",
                "",
                "",
                null);
    }
}
