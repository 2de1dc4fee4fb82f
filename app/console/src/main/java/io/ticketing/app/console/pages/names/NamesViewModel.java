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
import io.ticketing.app.operations.settings.names.StoredNames;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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
    private NamesFile.Content personal = NamesFile.Content.EMPTY;
    private List<NameRow> rows = List.of();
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
            unreadable = Optional.empty();
            names.setReadFor(Optional.empty());
            show(NamesFile.Content.EMPTY, NamesFile.Content.EMPTY);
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

    public Optional<Target> target() {
        return target;
    }

    /** Returns the rows of the chosen file, followed by the personal ones. The list is the same object until they change. */
    public List<NameRow> rows() {
        return rows;
    }

    /** Returns whether a row is kept for this user only, because it could not be added to the chosen file. */
    public boolean isPersonal(NameRow row) {
        return personal.rows().contains(row);
    }

    List<Problem> warnings() {
        return Stream.concat(content.warnings().stream(), personal.warnings().stream())
                .toList();
    }

    /** Returns the file of the personal rows, if there are any. */
    Optional<Path> personalFile() {
        return personal.rows().isEmpty()
                ? Optional.empty()
                : stored().map(files -> files.personal().path());
    }

    private Optional<StoredNames> stored() {
        return target.map(
                server -> settings.storedNames(server, file().orElseGet(() -> settings.defaultNamesFile(server))));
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
        use(file, NamesFile::read);
    }

    /** Writes the names to the given file and switches to that file. */
    void saveAs(Path file) {
        List<NameRow> saved = content.rows();
        use(file, to -> to.write(saved));
    }

    /**
     * Replaces a row with the typed values, or appends them if {@code old} is null. {@code saved} runs only on success.
     */
    void put(@Nullable NameRow old, Map<NameField, String> typed, Runnable saved) {
        try {
            replace(old, NameRow.read(typed), saved, this::refuse);
        } catch (InvalidValue wrong) {
            refuse(wrong.problem());
        }
    }

    void remove(NameRow row) {
        replace(row, List.of(), () -> {}, this::refuse);
    }

    /** Adds declarations, also if the chosen file cannot be changed. Either {@code saved} or {@code failed} is called. */
    public void declare(List<NameRow> added, Runnable saved, Consumer<Problem> failed) {
        stored().ifPresent(files -> change(files, files.personal(), _ -> added.forEach(files::declare), saved, failed));
    }

    /** Removes a row from outside the editor, and shows a notice if that fails. */
    public void withdraw(NameRow row) {
        replace(row, List.of(), () -> {}, notice);
    }

    private void refuse(Problem why) {
        refused = Optional.of(why);
    }

    private void replace(@Nullable NameRow old, List<NameRow> added, Runnable saved, Consumer<Problem> failed) {
        UnaryOperator<List<NameRow>> edit = before -> {
            List<NameRow> next = new ArrayList<>(before);
            int place = next.indexOf(old);
            next.remove(old);
            next.addAll(place < 0 ? next.size() : place, added);
            return next;
        };
        boolean isPersonal = old != null && isPersonal(old);
        stored().ifPresent(files ->
                change(files, isPersonal ? files.personal() : files.main(), file -> file.change(edit), saved, failed));
    }

    private void use(Path file, Consumer<NamesFile> first) {
        target.map(server -> settings.storedNames(server, file))
                .ifPresent(files -> change(files, files.main(), first, () -> {}, this::refuse));
    }

    /** Works on one of the files in the background. If that succeeds, the files become those of the server. */
    private void change(
            StoredNames files, NamesFile file, Consumer<NamesFile> work, Runnable done, Consumer<Problem> failed) {
        refused = Optional.empty();
        onDisk(() -> {
            try {
                work.accept(file);
            } catch (InvalidValue wrong) {
                return () -> failed.accept(problemOf(file, wrong));
            }
            Runnable show = load(files);
            return () -> {
                changeSource(source -> source.with(files.main().path()));
                show.run();
                done.run();
            };
        });
    }

    private void read() {
        if (file().isPresent()) {
            stored().ifPresent(files -> onDisk(() -> load(files)));
        }
    }

    /** Reads both files, and returns the task that shows the result. */
    private Runnable load(StoredNames files) {
        NamesFile.Content own = readPersonal(files.personal());
        try {
            NamesFile.Content read = files.main().read();
            return () -> {
                noticeNewWarnings(files.main().path(), read);
                unreadable = Optional.empty();
                show(read, own);
            };
        } catch (InvalidValue wrong) {
            return () -> {
                noticeUnreadable(problemOf(files.main(), wrong));
                show(content, own);
            };
        }
    }

    private static NamesFile.Content readPersonal(NamesFile file) {
        try {
            return file.readIfPresent();
        } catch (InvalidValue wrong) {
            return new NamesFile.Content(List.of(), List.of(problemOf(file, wrong)), false);
        }
    }

    private static Problem problemOf(NamesFile file, InvalidValue wrong) {
        return AppProblem.of("names.file", file.path(), wrong.problem());
    }

    private void noticeUnreadable(Problem problem) {
        if (unreadable.isEmpty()) {
            notice.accept(problem);
        }
        unreadable = Optional.of(problem);
    }

    private void noticeNewWarnings(Path path, NamesFile.Content read) {
        read.warnings().stream()
                .filter(warning -> !content.warnings().contains(warning))
                .findFirst()
                .ifPresent(warning -> notice.accept(AppProblem.of("names.warned", path, warning)));
    }

    /** Runs the work, and then its outcome on the JavaFX thread, unless the user has switched servers in the meantime. */
    private void onDisk(Supplier<Runnable> work) {
        Optional<Target> asked = target;
        running++;
        disk.execute(() -> {
            Runnable outcome = work.get();
            fx.execute(() -> {
                running--;
                if (asked.equals(target)) {
                    outcome.run();
                    names.setReadFor(asked);
                }
            });
        });
    }

    private void show(NamesFile.Content next, NamesFile.Content own) {
        if (!next.equals(content) || !own.equals(personal)) {
            content = next;
            personal = own;
            rows = Stream.concat(next.rows().stream(), own.rows().stream()).toList();
            names.use(new NameTable(
                    Stream.concat(own.rows().stream(), next.rows().stream()).toList()));
        }
    }
}
