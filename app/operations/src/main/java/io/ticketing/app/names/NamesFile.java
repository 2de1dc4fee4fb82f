package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.InvalidValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A table of names that a team may share: CSV if the file ends in .csv, .tsv or .txt, otherwise YAML. Takes as long as the disk
 * does; any thread. Whatever goes wrong is an {@link InvalidValue} that says what to do.
 */
public record NamesFile(Path path) {
    private static final int MAX_BYTES = 2 << 20;

    /**
     * What was read.
     *
     * @param ignored the headings that mean nothing here
     * @param isRewritable whether the file has nothing but its rows, in the form that is written
     */
    public record Content(List<NameRow> rows, List<String> ignored, boolean isRewritable) {
        /** Of an empty file. */
        public static final Content EMPTY = new Content(List.of(), List.of(), true);
    }

    /** All of it: a file with one mistake gives no rows, rather than the wrong team to call. */
    public Content read() {
        try {
            String text = TextFile.read(path, MAX_BYTES);
            if (text.isBlank()) {
                return Content.EMPTY;
            }
            Content content = isCsv() ? NamesCsv.read(text) : NamesYaml.read(text);
            refuseConflicts(content.rows());
            return content;
        } catch (UnreadableText unreadable) {
            throw new InvalidValue(unreadable.problem(), unreadable);
        }
    }

    /** Changes the rows as they are in the file by now, so that what colleagues have added stays. */
    public void change(UnaryOperator<List<NameRow>> change) {
        Content now = Files.exists(path) ? read() : Content.EMPTY;
        if (!now.isRewritable()) {
            throw new InvalidValue(AppProblem.of("names.handmade"));
        }
        write(change.apply(now.rows()));
    }

    /** Replaces whatever is there. */
    public void write(List<NameRow> rows) {
        refuseConflicts(rows);
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            WholeFile.writeDocument(
                    path, WholeFile.Contents.of(isCsv() ? NamesCsv.write(rows) : NamesYaml.write(rows)));
        } catch (IOException failed) {
            throw new InvalidValue(AppProblem.of("names.unwritten", AppProblem.ofWriting(failed)), failed);
        }
    }

    private static void refuseConflicts(List<NameRow> rows) {
        for (NameField field : List.of(NameField.PREFIX, NameField.ADDRESSES)) {
            Map<String, Service> given = new HashMap<>();
            for (NameRow row : rows) {
                Service first = given.computeIfAbsent(field.of(row), _ -> row.service());
                if (!field.of(row).isEmpty() && !first.equals(row.service())) {
                    throw new InvalidValue(AppProblem.of(
                            "names.conflict",
                            field.of(row),
                            first.summary(),
                            row.service().summary()));
                }
            }
        }
    }

    private boolean isCsv() {
        return path.toString().matches("(?is).*\\.(csv|tsv|txt)");
    }
}
