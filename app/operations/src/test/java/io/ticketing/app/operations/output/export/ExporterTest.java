package io.ticketing.app.operations.output.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExporterTest {
    private static final int ROWS = 40_000;
    private static final Sheet<String> MANY = new Sheet<String>(
            List.of(new Sheet.Field<>("key", Cell.Text::new)),
            RowSource.of(Collections.nCopies(ROWS, "order:2026-1042")));

    @TempDir
    private Path folder;

    private final Exporter exporter = new Exporter(ZoneOffset.UTC);

    private List<String> filesThere() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void anExportReplacesAnExistingFile() throws IOException {
        Path file = folder.resolve("keys.csv");
        Files.writeString(file, "before");

        assertThat(exporter.write(MANY, TableFormat.CSV, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Written(file, ROWS, List.of()));
        assertThat(Files.readAllLines(file)).hasSize(ROWS + 1).startsWith("key", "order:2026-1042");
        assertThat(filesThere()).containsExactly("keys.csv");
    }

    @Test
    void progressIsReportedAndCancellingLeavesNoFile() throws IOException {
        Path file = folder.resolve("keys.csv");
        Reader reader = new Reader(ROWS / 2L);

        assertThat(exporter.write(MANY, TableFormat.CSV, file, reader)).isEqualTo(new ExportOutcome.Cancelled(file));
        assertThat(reader.reportedRows).startsWith(0L, 10_000L).endsWith(ROWS / 2L);
        assertThat(filesThere()).isEmpty();
    }

    @Test
    void unavailableRowsAreReportedInTheOutcome() {
        Path file = folder.resolve("keys.csv");
        Sheet<String> partly = sheet(consumer -> {
            consumer.leaveOut(Problem.verbatim("a.rec cannot be read"));
            consumer.accept("b");
        });

        assertThat(exporter.write(partly, TableFormat.CSV, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Written(file, 1, List.of(Problem.verbatim("a.rec cannot be read"))));
    }

    @Test
    void concurrentExportsToOneFileLeaveACompleteFile() throws IOException {
        Path file = folder.resolve("keys.csv");
        Sheet<String> slow = sheet(consumer -> {
            consumer.accept("a");
            assertThat(exporter.write(MANY, TableFormat.CSV, file, ExportListener.SILENT))
                    .isEqualTo(new ExportOutcome.Written(file, ROWS, List.of()));
            consumer.accept("b");
        });

        assertThat(exporter.write(slow, TableFormat.CSV, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Written(file, 2, List.of()));
        assertThat(Files.readAllLines(file)).containsExactly("key", "a", "b");
        assertThat(filesThere()).containsExactly("keys.csv");
    }

    private static Sheet<String> sheet(RowSource<String> source) {
        return new Sheet<String>(List.of(new Sheet.Field<>("key", Cell.Text::new)), source);
    }

    /** Cancels the export once a given number of rows has been written. */
    private static final class Reader implements ExportListener {
        private final List<Long> reportedRows = new ArrayList<>();
        private final long cancelAtRows;

        Reader(long cancelAtRows) {
            this.cancelAtRows = cancelAtRows;
        }

        @Override
        public void rowsWritten(long rows) {
            reportedRows.add(rows);
        }

        @Override
        public boolean shouldContinue() {
            return cancelAtRows > 0 && (reportedRows.isEmpty() || reportedRows.getLast() < cancelAtRows);
        }
    }

    @Test
    void aFullDiskKeepsTheOldFileAndLeavesNoTemporaryFile() throws IOException {
        Path file = folder.resolve("keys.csv");
        Files.writeString(file, "before");
        Sheet<String> tooMuch = sheet(consumer -> {
            MANY.source().forEach(consumer);
            throw new IOException("No space left on device");
        });

        assertThat(exporter.write(tooMuch, TableFormat.CSV, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Failed(file, Problem.verbatim("No space left on device")));
        assertThat(file).hasContent("before");
        assertThat(filesThere()).containsExactly("keys.csv");
    }

    @Test
    void aReadOnlyDiskIsReported() throws IOException {
        Path file = folder.resolve("keys.jsonl");
        Sheet<String> refused = sheet(_ -> {
            throw new FileSystemException(file.toString(), null, "Read-only file system");
        });

        assertThat(exporter.write(refused, TableFormat.JSON_LINES, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Failed(file, Problem.verbatim("Read-only file system")));
        assertThat(filesThere()).isEmpty();
    }

    @Test
    void aMissingDirectoryIsReported() {
        Path file = folder.resolve("gone").resolve("keys.csv");
        assertThat(exporter.write(MANY, TableFormat.CSV, file, ExportListener.SILENT))
                .isEqualTo(new ExportOutcome.Failed(file, Problem.verbatim("the folder does not exist")));
    }

    @Test
    void aDirectoryWithTheSameNameIsNotReplaced() throws IOException {
        Path file = Files.createDirectory(folder.resolve("keys.csv"));
        Files.writeString(file.resolve("inside"), "x");
        assertThat(exporter.write(MANY, TableFormat.CSV, file, ExportListener.SILENT))
                .isInstanceOf(ExportOutcome.Failed.class);
        assertThat(file.resolve("inside")).exists();
        assertThat(filesThere()).containsExactly("keys.csv");
    }

    @Test
    void anExportWritesThroughASymbolicLink() throws IOException {
        Path real = Files.writeString(folder.resolve("real.csv"), "before");
        Path link = Files.createSymbolicLink(folder.resolve("link.csv"), real);
        exporter.write(MANY, TableFormat.CSV, link, ExportListener.SILENT);
        assertThat(Files.isSymbolicLink(link)).isTrue();
        assertThat(Files.size(real)).isGreaterThan(ROWS);
    }

    @Test
    void theFormatFollowsFromTheName() {
        assertThat(TableFormat.of("a.CSV")).contains(TableFormat.CSV);
        assertThat(TableFormat.of("a.jsonl")).contains(TableFormat.JSON_LINES);
        assertThat(TableFormat.of("csv")).isEmpty();
    }
}
