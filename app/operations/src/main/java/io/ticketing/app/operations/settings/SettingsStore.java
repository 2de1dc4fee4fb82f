package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.StoredNames;
import io.ticketing.problem.Problem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the settings in memory and writes them on a background thread shortly after they change. One thread reads and
 * changes them; in the console that is the JavaFX thread. Only changes are written, so that consoles do not undo each
 * other's changes.
 */
public final class SettingsStore implements AutoCloseable {
    private static final long WRITE_AFTER_MILLIS = 500;
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final SettingsFile file;
    private final Consumer<Problem> problems;
    private final ScheduledExecutorService disk = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("console-settings").daemon().factory());
    private Settings settings;

    /** The settings as of the last successful write. This field and {@code settings} are guarded by {@code this}. */
    private Settings written;

    private @Nullable ScheduledFuture<?> write;

    /** The result of the last poll, and the version of the file that it was read from. Only polls use them. */
    private Optional<Settings> polled = Optional.empty();

    private FileVersion polledVersion = new FileVersion(0, 0);

    /** Whether a poll or a write has seen the file, and how many polls have missed it since. Only the background thread uses them. */
    private boolean hasFile;

    private int pollsWithoutFile;

    private record FileVersion(long modifiedMillis, long bytes) {}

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
    }

    /** Returns the current settings. */
    public synchronized Settings current() {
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

    /** Applies a change and schedules a write. */
    public synchronized void change(UnaryOperator<Settings> change) {
        Settings next = change.apply(settings);
        if (next.equals(settings)) {
            return;
        }
        settings = next;
        if (write != null) {
            write.cancel(false);
        }
        write = disk.schedule(this::save, WRITE_AFTER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized Settings written() {
        return written;
    }

    /** Writes the pending changes. If that fails, they are retried with the next change and on close. */
    private void save() {
        Settings before;
        Settings after;
        synchronized (this) {
            before = written;
            after = settings;
        }
        if (!after.equals(before)) {
            file.saveChanges(before, after).ifPresentOrElse(problems, () -> wrote(after));
        }
    }

    private synchronized void wrote(Settings all) {
        written = all;
        hasFile = true;
    }

    /**
     * Starts to pick up the servers and thresholds that other consoles save, within about a second. Each console keeps
     * its own appearance until it is restarted.
     *
     * @param owner the thread that changes the settings
     * @param taken run on that thread after a change was picked up
     */
    public void follow(Executor owner, Runnable taken) {
        var _ = disk.scheduleWithFixedDelay(
                () -> poll(owner, taken), POLL_INTERVAL_MILLIS, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the settings in the file. They are parsed again only if the file has changed, which is rare. */
    private Optional<Settings> readIfChanged() {
        File onDisk = file.path().toFile();
        FileVersion version = new FileVersion(onDisk.lastModified(), onDisk.length());
        if (!version.equals(polledVersion) || polled.isEmpty()) {
            polledVersion = version;
            polled = version.bytes() == 0 ? Optional.empty() : file.tryRead();
        }
        return polled;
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

    void poll(Executor owner, Runnable taken) {
        restoreIfGone();
        Settings known = written();
        readIfChanged()
                .map(theirs -> known.with(theirs.profiles()).withAlarms(theirs.alarms()))
                .filter(next -> !next.equals(known))
                .ifPresent(next -> owner.execute(() -> applyExternalChange(known, next, taken)));
    }

    /**
     * Applies the settings from the file, unless they were changed locally in the meantime. The next poll then sees
     * both changes.
     */
    private synchronized void applyExternalChange(Settings known, Settings next, Runnable taken) {
        if (settings.equals(known) && written.equals(known)) {
            settings = next;
            written = next;
            taken.run();
        }
    }

    /** Writes any pending changes and stops the background thread. */
    @Override
    public void close() {
        if (write != null && !disk.isShutdown()) {
            write.cancel(false);
            disk.execute(this::save);
        }
        disk.close();
    }
}
