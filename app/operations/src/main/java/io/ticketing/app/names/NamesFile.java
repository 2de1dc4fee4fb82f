package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
     * @param warnings what was left out or may have been misunderstood, in the order of the lines, each with its line; if there
     *     are very many, the last one counts the rest
     * @param isRewritable whether the file has nothing but its rows, in the form that is written
     */
    public record Content(List<NameRow> rows, List<Problem> warnings, boolean isRewritable) {
        /** Of an empty file. */
        public static final Content EMPTY = new Content(List.of(), List.of(), true);
    }

    /** Returns every row that can be read, with warnings about the rest. Fails if the file has entries and none is usable. */
    public Content read() {
        try {
            NamesReading reading = new NamesReading();
            String text = NamesEncoding.decode(TextFile.bytes(path, MAX_BYTES), reading);
            if (text.isBlank()) {
                return Content.EMPTY;
            }
            if (isCsv()) {
                NamesCsv.read(text, reading);
            } else {
                NamesYaml.read(text, reading);
            }
            return reading.content();
        } catch (UnreadableText unreadable) {
            throw new InvalidValue(unreadable.problem(), unreadable);
        }
    }

    /**
     * Changes the rows as they are in the file by now, so that what colleagues have added stays. Refuses a change that gives a
     * prefix or a range to a second service; such conflicts that the file already has can be removed one by one.
     */
    public void change(UnaryOperator<List<NameRow>> change) {
        Content now = Files.exists(path) ? read() : Content.EMPTY;
        if (!now.isRewritable()) {
            throw new InvalidValue(AppProblem.of("names.handmade"));
        }
        List<NameRow> next = change.apply(now.rows());
        List<Problem> before = Conflicts.among(now.rows());
        List<Problem> after = Conflicts.among(next);
        if (after.size() > before.size()) {
            before.forEach(after::remove);
            throw new InvalidValue(after.getFirst());
        }
        write(next);
    }

    /** Replaces whatever is there. */
    public void write(List<NameRow> rows) {
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            WholeFile.writeDocument(
                    path, WholeFile.Contents.of(isCsv() ? NamesCsv.write(rows) : NamesYaml.write(rows)));
        } catch (IOException failed) {
            throw new InvalidValue(AppProblem.of("names.unwritten", AppProblem.ofWriting(failed)), failed);
        }
    }

    private boolean isCsv() {
        return path.toString().matches("(?is).*\\.(csv|tsv|txt)");
    }
}
