package io.ticketing.app.operations.settings.names;

import io.ticketing.problem.InvalidValue;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The two files that hold a server's table of names. The methods block on disk I/O.
 *
 * @param main the file that the user has chosen, which a team may share
 * @param personal the user's declarations that could not be added to {@code main}; they rank above its rows
 */
public record StoredNames(NamesFile main, NamesFile personal) {
    /** Returns the table of all rows that can be read, and passes a sentence about each mistake to {@code warn}. */
    public OwnNames read(Consumer<String> warn) {
        return of(
                rows(personal, NamesFile::readIfPresent, warn).toList(),
                rows(main, NamesFile::read, warn).toList());
    }

    /** Returns the table of the rows that were read from the two files. */
    public OwnNames of(List<NameRow> personalRows, List<NameRow> mainRows) {
        return new OwnNames(
                new NameTable(
                        Stream.concat(personalRows.stream(), mainRows.stream()).toList()),
                isComplete(mainRows));
    }

    /** Returns whether the main file is one that the user has chosen, and names a service with these rows. */
    public boolean isComplete(List<NameRow> mainRows) {
        return !isInOwnFolder() && mainRows.stream().anyMatch(NameRow::hasService);
    }

    private boolean isInOwnFolder() {
        return Objects.equals(
                main.path().toAbsolutePath().getParent(),
                personal.path().toAbsolutePath().getParent());
    }

    private static Stream<NameRow> rows(
            NamesFile file, Function<NamesFile, NamesFile.Content> reader, Consumer<String> warn) {
        try {
            NamesFile.Content content = reader.apply(file);
            content.warnings().forEach(warning -> warn.accept(file.path() + ": " + warning));
            return content.rows().stream();
        } catch (InvalidValue wrong) {
            warn.accept("The table of names is ignored. " + file.path() + ": " + wrong.getMessage());
            return Stream.empty();
        }
    }

    /**
     * Adds a declaration to the main file if that loses nothing and contradicts none of its rows, and otherwise to the
     * personal file. Removing the row again therefore restores what the team had declared.
     *
     * @throws InvalidValue if neither file can be written
     */
    public void declare(NameRow row) {
        List<NameRow> own = personal.readIfPresent().rows();
        if (!overruledBy(row, own).equals(own) || !addToMain(row)) {
            personal.change(rows -> appended(overruledBy(row, rows), row));
        }
    }

    private boolean addToMain(NameRow row) {
        // A missing file outside the console's own folder may be on a share that is not mounted.
        if (!Files.exists(main.path()) && !isInOwnFolder()) {
            return false;
        }
        try {
            main.change(rows -> appended(rows, row));
            return true;
        } catch (InvalidValue _) {
            return false;
        }
    }

    /** Returns what remains of the rows when a new declaration replaces their values for the same keys. */
    private static List<NameRow> overruledBy(NameRow next, List<NameRow> rows) {
        return rows.stream()
                .map(row -> row.pattern().equals(next.pattern()) && row.prefix().equals(next.prefix())
                        ? row.with(row.expectation().without(next.expectation()))
                        : row)
                .filter(row -> row.hasService() || !row.expectation().isEmpty())
                .toList();
    }

    private static List<NameRow> appended(List<NameRow> rows, NameRow row) {
        return Stream.concat(rows.stream(), Stream.of(row)).distinct().toList();
    }
}
