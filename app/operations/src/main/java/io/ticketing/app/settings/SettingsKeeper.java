package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings in memory, written soon after they change, on a thread of its own. Changed and read by one thread, the
 * JavaFX one in the console. Only changes are written, so that consoles do not undo each other.
 */
public final class SettingsKeeper implements AutoCloseable {
    private static final long WRITE_AFTER_MILLIS = 500;
    private static final long LOOK_EVERY_MILLIS = 1_000;

    private final SettingsFile file;
    private final Consumer<Problem> problems;
    private final ScheduledExecutorService disk = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("console-settings").daemon().factory());
    private Settings settings;

    /** The settings as they were when all changes had been written. Like them, guarded by this. */
    private Settings written;

    private @Nullable ScheduledFuture<?> write;

    /**
     * Begins with these settings.
     *
     * @param problems told, on the disk's thread, when the file could not be written
     */
    public SettingsKeeper(SettingsFile file, Settings settings, Consumer<Problem> problems) {
        this.file = file;
        this.settings = settings;
        this.written = settings;
        this.problems = problems;
    }

    /** The settings now. */
    public synchronized Settings now() {
        return settings;
    }

    /** Where the names of a server are kept until the operator chooses a file: beside the settings. */
    public Path ownNamesFile(Target target) {
        return file.path()
                .resolveSibling("names")
                .resolve(target.client().toString().replaceAll("[^\\w.-]", "_") + ".yaml");
    }

    /** Changes them. */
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

    /** What could not be written is tried again with the next change, and at the end. */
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
    }

    /**
     * From now on takes over the servers and thresholds that other consoles save, within a second or so. The look stays each
     * console's own until it starts again.
     *
     * @param owner the thread that changes the settings
     * @param taken told there, after something was taken over
     */
    public void follow(Executor owner, Runnable taken) {
        var _ = disk.scheduleWithFixedDelay(
                () -> look(owner, taken), LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    void look(Executor owner, Runnable taken) {
        Settings known = written();
        file.look()
                .map(theirs -> known.with(theirs.profiles()).withAlarms(theirs.alarms()))
                .filter(next -> !next.equals(known))
                .ifPresent(next -> owner.execute(() -> takeOver(known, next, taken)));
    }

    /** Not over a change that was made meanwhile: the next look finds both. */
    private synchronized void takeOver(Settings known, Settings next, Runnable taken) {
        if (settings.equals(known) && written.equals(known)) {
            settings = next;
            written = next;
            taken.run();
        }
    }

    /** Writes what is not yet written. */
    @Override
    public void close() {
        if (write != null && !disk.isShutdown()) {
            write.cancel(false);
            disk.execute(this::save);
        }
        disk.close();
    }
}
