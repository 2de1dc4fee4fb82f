package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.FileVersion;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.StoredNames;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Owns the settings of a console. It keeps them in memory, writes them on a background thread shortly after they change,
 * and takes up what other consoles save. Only changes are written, so that consoles do not undo each other's changes. This
 * class is thread-safe.
 */
public final class SettingsStore implements AutoCloseable {
    private static final long WRITE_AFTER_MILLIS = 500;
    private static final int MAX_AMBIGUITIES = 3;
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final SettingsFile file;
    private final Consumer<Problem> problems;
    private final ScheduledThreadPoolExecutor disk = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("console-settings").daemon().factory());
    private volatile Settings settings;

    /** The settings as of the last successful write. This field and changes of {@code settings} are guarded by {@code this}. */
    private Settings written;

    private boolean isWriteDue;

    /** The version of the file that was read last, and whether it could be used. Only the background thread uses them. */
    private Optional<FileVersion> readVersion = Optional.empty();

    private boolean isUsable;
    private boolean isWritable;

    /** Why the last write failed, until one succeeds. Only the background thread uses it. */
    private Optional<Problem> failure = Optional.empty();

    private volatile List<Problem> mistakes = List.of();
    private volatile boolean isFollowing;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** Whether a poll or a write has seen the file, and how many polls have missed it since. Only the background thread uses them. */
    private boolean hasFile;

    private int pollsWithoutFile;

    /**
     * Creates an instance with these initial settings.
     *
     * @param problems called on the background thread if the file cannot be written, or has been removed
     */
    public SettingsStore(SettingsFile file, Settings settings, Consumer<Problem> problems) {
        this.file = file;
        this.settings = settings;
        this.written = settings;
        this.problems = problems;
        disk.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Returns the current settings. */
    public Settings current() {
        return settings;
    }

    /**
     * Returns the default path of the file that maps a server's keys and clients to services. The path is used until
     * the operator chooses another, and is in a folder next to the settings.
     */
    public Path defaultNamesFile(Target target) {
        String tunnel = target.tunnel() instanceof Tunnel.None ? "" : "-" + TunnelIdentity.digest(target.tunnel());
        return file.path()
                .resolveSibling("names")
                .resolve(target.client().toString().replaceAll("[^\\w.-]", "_") + tunnel + ".yaml");
    }

    /** Returns the files of a server's table of names, given the one that the user has chosen. */
    public StoredNames storedNames(Target target, Path main) {
        return file.storedNames(current().namesOf(target), main);
    }

    /**
     * Returns what this version did not understand in the file when it last {@linkplain #follow read} it, and the names
     * that several servers have.
     */
    public List<Problem> mistakes() {
        return Stream.concat(
                        mistakes.stream(),
                        current().profiles().ambiguities().stream().limit(MAX_AMBIGUITIES))
                .toList();
    }

    /**
     * Registers a task that runs, on any thread, after the saved servers or the {@link #mistakes} have changed. Returns
     * what removes it.
     */
    public Runnable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Applies a change to the current settings, schedules a write, and returns the result. */
    public Settings change(UnaryOperator<Settings> change) {
        Settings before;
        Settings next;
        synchronized (this) {
            before = settings;
            next = change.apply(before);
            settings = next;
            if (!next.equals(before) && !disk.isShutdown()) {
                scheduleWrite(haveSameServers(before, next) ? WRITE_AFTER_MILLIS : 0);
            }
        }
        if (!haveSameServers(before, next)) {
            listeners.forEach(Runnable::run);
        }
        return next;
    }

    private static boolean haveSameServers(Settings one, Settings other) {
        return one.profiles().withoutLayouts().equals(other.profiles().withoutLayouts());
    }

    /** A change of a server is written at once, because commands and other consoles must see a new mark. */
    private void scheduleWrite(long afterMillis) {
        if (!isWriteDue || afterMillis == 0) {
            isWriteDue = true;
            var _ = disk.schedule(
                    Bugs.surviving("saving the settings", this::save), afterMillis, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized Settings written() {
        return written;
    }

    /** Writes the pending changes. If that fails, they are retried as soon as the file's content allows it. */
    private void save() {
        if (failure.isPresent()) {
            readIfChanged();
        }
        Settings before;
        Settings after;
        synchronized (this) {
            isWriteDue = false;
            before = written;
            after = settings;
        }
        if (after.equals(before) || (failure.isPresent() && !isWritable && Files.exists(file.path()))) {
            return;
        }
        // Every start moves the window or notes a server's use. A file that is read-only on purpose must not nag.
        if (after.withoutTraces().equals(before.withoutTraces()) && WholeFile.isReadOnly(file.path())) {
            return;
        }
        Optional<Problem> earlier = failure;
        failure = file.saveChanges(before, after);
        if (failure.isEmpty()) {
            wrote(after);
        } else if (!failure.equals(earlier)) {
            problems.accept(failure.get());
        }
    }

    private synchronized void wrote(Settings all) {
        written = all;
        hasFile = true;
    }

    /**
     * Starts to pick up the servers and thresholds that other consoles save, within about a second. Each console keeps
     * its own appearance until it is restarted.
     */
    public void follow() {
        isFollowing = true;
        var _ = disk.scheduleWithFixedDelay(
                Bugs.surviving("reading the settings", this::poll), 0, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Returns the settings with what other consoles have saved until this moment, if it {@linkplain #follow follows}
     * them. It waits for the disk, but only briefly. Never call it on the JavaFX thread.
     */
    public Settings latest() {
        if (isFollowing) {
            try {
                CompletableFuture.runAsync(this::readIfChanged, disk)
                        .completeOnTimeout(null, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
            } catch (RejectedExecutionException _) {
                // The console is closing.
            }
        }
        return current();
    }

    void poll() {
        restoreIfGone();
        if (failure.isPresent() && pollsWithoutFile == 0) {
            save();
        } else {
            readIfChanged();
        }
    }

    private void readIfChanged() {
        Optional<FileVersion> version = FileVersion.of(file.path());
        if (version.filter(found -> found.bytes() > 0).isEmpty() || (version.equals(readVersion) && isUsable)) {
            return;
        }
        readVersion = version;
        SettingsFile.Update update = file.readUpdate();
        isUsable = update.shared().isPresent();
        isWritable = update.isWritable();
        boolean areServersNew = update.shared().map(this::takeUp).orElse(false);
        if (areServersNew || !update.mistakes().equals(mistakes)) {
            mistakes = update.mistakes();
            listeners.forEach(Runnable::run);
        }
    }

    /** Takes up the file's settings beneath the changes that are not written yet. Returns whether the servers have changed. */
    private synchronized boolean takeUp(UnaryOperator<Settings> shared) {
        Settings before = settings;
        Settings theirs = shared.apply(written);
        settings = before.equals(written) ? theirs : SettingsMerge.of(written, before, theirs);
        written = theirs;
        return !haveSameServers(before, settings);
    }

    /**
     * Writes the file again if it has been removed, because the commands read the servers' read-only marks from it. It
     * waits for a second poll, since some editors move a file away while they save it.
     */
    private void restoreIfGone() {
        if (!Files.notExists(file.path())) {
            hasFile = true;
            pollsWithoutFile = 0;
        } else if (hasFile && ++pollsWithoutFile == 2) {
            Settings known = written();
            problems.accept(
                    file.saveChanges(known, known).orElseGet(() -> AppProblem.of("settings.gone", file.path())));
        }
    }

    /** Writes any pending changes and stops the background thread. */
    @Override
    public void close() {
        synchronized (this) {
            if (!disk.isShutdown()) {
                disk.execute(this::save);
                disk.shutdown();
            }
        }
        disk.close();
    }
}
