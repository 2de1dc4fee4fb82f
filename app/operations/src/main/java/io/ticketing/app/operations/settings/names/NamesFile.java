package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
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
 * A file that maps key prefixes and client addresses to services. A team may share the file. It is CSV if its name ends
 * in .csv, .tsv or .txt, and YAML otherwise. The methods block on disk I/O and may be called from any thread. Every
 * failure is thrown as an {@link InvalidValue} whose message says what to do.
 */
public record NamesFile(Path path) {
    private static final int MAX_BYTES = 2 << 20;

    /**
     * The result of reading a file.
     *
     * @param warnings what was skipped or may have been misinterpreted, in line order and with line numbers; if there
     *     are very many, the last warning counts the rest
     * @param isRewritable whether the file contains only its rows, in the form that this program writes, so that
     *     rewriting it loses nothing
     */
    public record Content(List<NameRow> rows, List<Problem> warnings, boolean isRewritable) {
        /** The content of an empty file. */
        public static final Content EMPTY = new Content(List.of(), List.of(), true);
    }

    /** Returns every valid row, with warnings about the rest. Throws if the file has entries but none is usable. */
    public Content read() {
        try {
            String text = decode(TextFile.bytes(path, MAX_BYTES));
            if (text.isBlank()) {
                return Content.EMPTY;
            }
            NamesCollector read = collect(text, true);
            return (read.hasFreeTextUses() ? collect(text, false) : read).content();
        } catch (UnreadableText unreadable) {
            throw new InvalidValue(unreadable.problem(), unreadable);
        }
    }

    private String decode(byte[] bytes) {
        try {
            return TextFile.decode(bytes);
        } catch (UnreadableText noText) {
            boolean isYaml = path.toString().matches("(?i).*\\.ya?ml");
            throw new InvalidValue(
                    isYaml ? noText.problem() : AppProblem.of("names.spreadsheet", noText.problem()), noText);
        }
    }

    private NamesCollector collect(String text, boolean readsUses) {
        NamesCollector collector = new NamesCollector(readsUses);
        if (isCsv()) {
            NamesCsv.read(text, collector);
        } else {
            NamesYaml.read(text, collector);
        }
        return collector;
    }

    /** Does the same as {@link #read}, but takes a missing file for an empty one. */
    public Content readIfPresent() {
        return Files.exists(path) ? read() : Content.EMPTY;
    }

    /**
     * Reads the file again and applies a change to its rows, so that rows that colleagues have added are kept. Refuses
     * a change that assigns a prefix or a range to a second service. Conflicts that the file already has can be removed
     * one at a time.
     */
    public void change(UnaryOperator<List<NameRow>> change) {
        Content now = readIfPresent();
        if (!now.isRewritable()) {
            throw new InvalidValue(AppProblem.of("names.handmade"));
        }
        List<NameRow> next = change.apply(now.rows());
        if (next.size() > NamesCollector.MAX_ROWS) {
            throw new InvalidValue(AppProblem.of("names.many", NamesCollector.MAX_ROWS));
        }
        List<Problem> before = Conflicts.among(now.rows());
        List<Problem> after = Conflicts.among(next);
        if (after.size() > before.size()) {
            before.forEach(after::remove);
            throw new InvalidValue(after.getFirst());
        }
        write(next);
    }

    /** Replaces the file's content with these rows. */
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
