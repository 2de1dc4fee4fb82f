package io.ticketing.app.console.pages.names;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.NameSource;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.settings.names.StoredNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.file.PathText;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private OwnNames own = OwnNames.NONE;
    private NamesEntry followed = SharedNames.NONE.entry();
    private Judge author = Judge.getDefaultInstance();
    private List<NameRow> rows = List.of();
    private List<NameRow> allRows = List.of();
    private Set<NameRow> ownRows = Set.of();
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
            content = NamesFile.Content.EMPTY;
            personal = NamesFile.Content.EMPTY;
            useOwn(OwnNames.NONE);
            names.allowLookup(isLookupAllowed());
            read();
        }
    }

    /** Follows the table that a monitor shares in this journal. A new one is parsed in the background. */
    public void follow(Journal journal) {
        NamesEntry entry = SharedNames.entryIn(journal);
        author = SharedNames.authorIn(journal);
        if (entry.equals(followed)) {
            return;
        }
        followed = entry;
        if (entry.getYamlGzip().isEmpty()) {
            // The names of the previous server must not wait for a disk to go.
            showShared(SharedNames.of(entry));
        } else {
            disk.execute(() -> {
                SharedNames shared = SharedNames.of(entry);
                fx.execute(() -> showShared(shared));
            });
        }
    }

    private void showShared(SharedNames shared) {
        if (shared.entry().equals(followed)) {
            shared.problem().filter(_ -> !own.isComplete()).ifPresent(notice);
            names.useShared(shared);
            listRows();
        }
    }

    /** Returns the monitor that shares a table, if one does. */
    Optional<Judge> sharer() {
        return Optional.of(author).filter(_ -> !names.shared().table().rows().isEmpty());
    }

    /** Returns whether the user's file takes the place of any table that a monitor shares. */
    boolean replacesShared() {
        return own.isComplete();
    }

    /** Leaves the chosen file for the console's own, so that the monitor's table applies again. */
    void useShared() {
        target.map(settings::defaultNamesFile)
                .ifPresent(path -> use(path, file -> {
                    if (!Files.exists(path)) {
                        file.write(List.of());
                    }
                }));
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

    /** Returns the user's {@link #rows}, followed by those of the monitor that apply. */
    List<NameRow> allRows() {
        return allRows;
    }

    boolean isShared(NameRow row) {
        return !ownRows.contains(row);
    }

    /** Returns whether a row is kept for this user only, because it could not be added to the chosen file. */
    public boolean isPersonal(NameRow row) {
        return personal.rows().contains(row);
    }

    List<Problem> warnings() {
        return Stream.of(content.warnings().stream(), personal.warnings().stream(), names.shared().problem().stream())
                .flatMap(problems -> problems)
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

    /** Writes the names to the given file and switches to that file. It will replace the monitor's table, so it gets those rows too. */
    void saveAs(Path file) {
        List<NameRow> saved = Stream.concat(
                        content.rows().stream(), allRows.stream().filter(this::isShared))
                .toList();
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
        NamesFile.Content answers = readPersonal(files.personal());
        try {
            NamesFile.Content read = files.main().read();
            return () -> {
                noticeNewWarnings(files.main().path(), read);
                unreadable = Optional.empty();
                show(read, answers, files);
            };
        } catch (InvalidValue wrong) {
            return () -> {
                noticeUnreadable(problemOf(files.main(), wrong));
                show(content, answers, files);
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

    private void show(NamesFile.Content next, NamesFile.Content answers, StoredNames files) {
        if (!next.equals(content) || !answers.equals(personal) || files.isComplete(next.rows()) != own.isComplete()) {
            content = next;
            personal = answers;
            useOwn(files.of(answers.rows(), next.rows()));
        }
    }

    private void useOwn(OwnNames next) {
        own = next;
        rows = Stream.concat(content.rows().stream(), personal.rows().stream()).toList();
        ownRows = Set.copyOf(rows);
        names.use(own);
        listRows();
    }

    private void listRows() {
        List<NameRow> shared =
                own.isComplete() ? List.of() : names.shared().table().rows();
        allRows = Stream.concat(rows.stream(), shared.stream().filter(this::isShared))
                .toList();
    }
}
