package io.ticketing.app.console.pages.names;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.NameSource;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.file.PathText;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Loads and edits a server's names file, which maps key prefixes and addresses to services, and keeps the service names
 * in a window in sync with it. While the file cannot be read, the names read last stay in use. Use this class only on
 * the JavaFX thread.
 */
public final class NamesViewModel {
    private static final long READ_EVERY_NANOS = 5_000_000_000L;

    private final SettingsStore settings;
    private final ServerNames names;
    private final Executor disk;
    private final Executor fx;
    private final Consumer<Problem> notice;
    private Optional<Target> target = Optional.empty();
    private NamesFile.Content content = NamesFile.Content.EMPTY;
    private Optional<Problem> unreadable = Optional.empty();
    private Optional<Problem> refused = Optional.empty();
    private int running;
    private long readNanos;

    /**
     * Creates the model without a server.
     *
     * @param disk runs file I/O, one task at a time
     * @param notice is called once when the file becomes unreadable, and once when the file has new warnings
     */
    public NamesViewModel(
            SettingsStore settings, ServerNames names, Executor disk, Executor fx, Consumer<Problem> notice) {
        this.settings = settings;
        this.names = names;
        this.disk = disk;
        this.fx = fx;
        this.notice = notice;
    }

    /** Switches to the service names of the given server. */
    public void moveTo(Optional<Target> next) {
        if (!next.equals(target)) {
            target = next;
            refused = Optional.empty();
            show(NamesFile.Content.EMPTY, NameTable.EMPTY);
            names.allowLookup(isLookupAllowed());
            read();
        }
    }

    /** Reads the file again every few seconds, to pick up changes that colleagues have saved. */
    public void tick(long nowNanos) {
        if (running == 0 && Math.abs(nowNanos - readNanos) >= READ_EVERY_NANOS) {
            readNanos = nowNanos;
            read();
        }
    }

    Optional<Target> target() {
        return target;
    }

    NamesFile.Content content() {
        return content;
    }

    /** Returns why the last change was refused or, failing that, why the file cannot be read. */
    Optional<Problem> problem() {
        return refused.or(() -> unreadable);
    }

    Optional<Path> file() {
        try {
            return target.map(settings.current()::namesOf)
                    .map(NameSource::file)
                    .filter(file -> !file.isEmpty())
                    .map(PathText::readPasted);
        } catch (InvalidPathException ofAnotherSystem) {
            return Optional.empty();
        }
    }

    boolean isLookupAllowed() {
        return target.map(settings.current()::namesOf)
                .filter(NameSource::reverseLookup)
                .isPresent();
    }

    void allowLookup(boolean isAllowed) {
        changeSource(source -> source.withLookup(isAllowed));
        names.allowLookup(isLookupAllowed());
    }

    private void changeSource(UnaryOperator<NameSource> change) {
        target.ifPresent(server -> settings.change(now -> now.withNames(server, change)));
    }

    /** Switches to the given names file, if it can be read. */
    void open(Path file) {
        use(file, _ -> {}, () -> {});
    }

    /** Writes the names to the given file and switches to that file. */
    void saveAs(Path file) {
        List<NameRow> rows = content.rows();
        use(file, to -> to.write(rows), () -> {});
    }

    /**
     * Replaces a row with the typed values, or appends them if {@code old} is null. {@code saved} runs only on success.
     */
    void put(@Nullable NameRow old, Map<NameField, String> typed, Runnable saved) {
        try {
            replace(old, NameRow.read(typed), saved);
        } catch (InvalidValue wrong) {
            refused = Optional.of(wrong.problem());
        }
    }

    void remove(NameRow row) {
        replace(row, List.of(), () -> {});
    }

    private void replace(@Nullable NameRow old, List<NameRow> added, Runnable saved) {
        UnaryOperator<List<NameRow>> change = rows -> {
            List<NameRow> next = new ArrayList<>(rows);
            int place = next.indexOf(old);
            next.remove(old);
            next.addAll(place < 0 ? next.size() : place, added);
            return next;
        };
        file().or(() -> target.map(settings::defaultNamesFile))
                .ifPresent(path -> use(path, file -> file.change(change), saved));
    }

    private void use(Path file, Consumer<NamesFile> first, Runnable done) {
        refused = Optional.empty();
        Runnable keep = () -> {
            changeSource(source -> source.with(file));
            done.run();
        };
        load(file, first, keep, problem -> refused = Optional.of(problem));
    }

    private void read() {
        file().ifPresent(file -> load(file, _ -> {}, () -> {}, problem -> {
            if (unreadable.isEmpty()) {
                notice.accept(problem);
            }
            unreadable = Optional.of(problem);
        }));
    }

    private void load(Path path, Consumer<NamesFile> first, Runnable done, Consumer<Problem> failed) {
        Optional<Target> asked = target;
        running++;
        disk.execute(() -> {
            try {
                NamesFile file = new NamesFile(path);
                first.accept(file);
                NamesFile.Content read = file.read();
                NameTable table = new NameTable(read.rows());
                finish(asked, () -> {
                    noticeNewWarnings(path, read);
                    show(read, table);
                    done.run();
                });
            } catch (InvalidValue wrong) {
                finish(asked, () -> failed.accept(AppProblem.of("names.file", path, wrong.problem())));
            }
        });
    }

    private void noticeNewWarnings(Path path, NamesFile.Content read) {
        read.warnings().stream()
                .filter(warning -> !content.warnings().contains(warning))
                .findFirst()
                .ifPresent(warning -> notice.accept(AppProblem.of("names.warned", path, warning)));
    }

    /** Runs the outcome on the JavaFX thread, unless the user has switched servers in the meantime. */
    private void finish(Optional<Target> asked, Runnable outcome) {
        fx.execute(() -> {
            running--;
            if (asked.equals(target)) {
                outcome.run();
            }
        });
    }

    private void show(NamesFile.Content next, NameTable table) {
        unreadable = Optional.empty();
        if (!next.equals(content)) {
            content = next;
            names.use(table);
        }
    }
}
