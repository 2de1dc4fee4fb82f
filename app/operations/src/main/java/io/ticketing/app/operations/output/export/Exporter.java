package io.ticketing.app.operations.output.export;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;

/** Writes tables and pictures to files. The methods block on disk I/O and may be called from any thread. */
public final class Exporter {
    private final ZoneId zone;

    /** Creates an exporter that formats times in this zone. */
    public Exporter(ZoneId zone) {
        this.zone = zone;
    }

    public ExportOutcome write(Sheet<?> sheet, TableFormat format, Path file, ExportListener listener) {
        RowCounter count = new RowCounter(listener);
        Sheet<?> counted = sheet.countedBy(count);
        WholeFile.Contents body = switch (format) {
            case CSV -> text(to -> new SheetCsv(to, zone).write(counted));
            case JSON_LINES -> text(to -> new JsonLinesWriter(zone).write(counted, to));
        };
        return write(file, body, () -> new ExportOutcome.Written(file, count.rows(), count.leftOut()));
    }

    public ExportOutcome write(Picture picture, Path file) {
        return write(file, picture::writeTo, () -> new ExportOutcome.Written(file, 0, List.of()));
    }

    /** Writes the content of a text file. */
    @FunctionalInterface
    private interface TextBody {
        void writeTo(Writer to) throws IOException;
    }

    private static WholeFile.Contents text(TextBody body) {
        return out -> {
            Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            body.writeTo(writer);
            writer.flush();
        };
    }

    private ExportOutcome write(Path file, WholeFile.Contents body, Supplier<ExportOutcome> written) {
        try {
            WholeFile.writeDocument(file, body);
            return written.get();
        } catch (RowCounter.Stopped stopped) {
            return new ExportOutcome.Cancelled(file);
        } catch (IOException failed) {
            return new ExportOutcome.Failed(file, AppProblem.ofWriting(failed));
        }
    }
}
