package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.problem.Problem;
import io.ticketing.server.journal.Shelf.Saving;
import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the journal's file in step with the store. It gives the disk's thread one job at a time, so a disk that hangs
 * ties up nothing else, and the journal goes on in memory. Use it only on the journal's thread.
 */
final class JournalSaver {
    /** Nothing waits for a job that has taken this long. */
    static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(JournalSaver.class);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The file is rewritten when it is larger than twice its latest versions, and this. */
    private static final long SLACK_BYTES = 1 << 20;

    private final JournalStore store;
    private final JournalDirectory directory;
    private final LongSupplier service;
    private final Clocks clocks;
    private final Executor thread;
    private final Executor diskThread;

    /** The sequence number up to which the file has the entries of each sort. */
    private final Map<Saving, Long> saved = new EnumMap<>(Saving.class);

    private final Set<Saving> due = EnumSet.of(Saving.AT_ONCE);
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private FileStamps stamps = new FileStamps(0, 0, 0);
    private long minutes;
    private long minuteStartNanos;
    private long fileBytes;
    private boolean isLoaded;
    private boolean needsRewrite;
    private boolean isClosed;
    private boolean isReleasing;
    private boolean isBusy;
    private long busySinceNanos;
    private long retryNanos;
    private volatile boolean isFailing;

    private record Waiting(long sequence, Runnable task) {}

    /** Work for the disk's thread, which returns the size of the file. */
    private interface Job {
        long run() throws IOException;
    }

    JournalSaver(
            JournalStore store,
            JournalDirectory directory,
            LongSupplier service,
            Clocks clocks,
            Executor thread,
            Executor diskThread) {
        this.service = service;
        this.store = store;
        this.directory = directory;
        this.clocks = clocks;
        this.thread = thread;
        this.diskThread = diskThread;
        this.minuteStartNanos = nowNanos();
    }

    /** Returns whether the disk has failed or hangs. Any thread may call this method. */
    boolean isFailing() {
        return isFailing;
    }

    /** Runs the task when the file has been read, or when waiting for that is of no use. */
    void afterLoading(Runnable task) {
        if (isLoaded) {
            task.run();
        } else {
            await(0, task);
        }
    }

    /** Runs the task when the file has what is saved at once, or when waiting for that is of no use. */
    void afterSaving(Runnable task) {
        await(store.lastSequence(), task);
    }

    private void await(long sequence, Runnable task) {
        waiting.add(new Waiting(sequence, task));
        saveWhatIsDue();
    }

    /** Saves everything that is left, releases the directory, and then runs the task. */
    void close(Runnable closed) {
        if (isBusy) {
            afterLoading(() -> saveRest(closed));
        } else {
            saveRest(closed);
        }
    }

    private void saveRest(Runnable closed) {
        isClosed = true;
        boolean isForNewFile = needsRewrite;
        List<ByteString> entries = toSave(Set.of(Saving.values()), isForNewFile);
        Job last = () -> isForNewFile ? directory.rewrite(entries) : directory.append(entries, true);
        // A file that was never read must not be replaced.
        boolean mayWrite = isLoaded;
        // This may follow a job that is under way. It then repeats some entries, which does no harm.
        diskThread.execute(() -> {
            try {
                if (mayWrite) {
                    var _ = last.run();
                }
            } catch (IOException failed) {
                LOG.warn(
                        "The journal's last entries cannot be written to {}: {}.",
                        directory.path(),
                        Problem.from(failed));
            } finally {
                directory.close();
                closed.run();
            }
        });
    }

    void rewriteSoon() {
        needsRewrite = true;
    }

    void tick() {
        if (nowNanos() - minuteStartNanos >= MINUTE_NANOS) {
            minuteStartNanos = nowNanos();
            due.add(Saving.EVERY_MINUTE);
            if (++minutes % 10 == 0) {
                due.add(Saving.EVERY_TEN_MINUTES);
            }
        }
        if (isBusy && nowNanos() - busySinceNanos >= STALL_NANOS) {
            fail("the disk has not answered for " + TimeUnit.NANOSECONDS.toSeconds(STALL_NANOS) + " s");
        }
        saveWhatIsDue();
    }

    void saveWhatIsDue() {
        if (!isBusy && !isClosed && nowNanos() >= retryNanos) {
            if (!isLoaded) {
                load();
            } else if (needsRewrite
                    || fileBytes > 2 * JournalFormat.sizeOf(store.size(), store.encodedBytes()) + SLACK_BYTES) {
                rewrite();
            } else {
                append();
            }
        }
        // A task may add further tasks, which this loop then reaches in their order.
        if (!isReleasing) {
            isReleasing = true;
            try {
                while (!waiting.isEmpty() && !mustWait(waiting.element())) {
                    waiting.remove().task().run();
                }
            } finally {
                isReleasing = false;
            }
        }
    }

    private boolean mustWait(Waiting first) {
        return !isFailing && (!isLoaded || first.sequence() > savedOf(Saving.AT_ONCE));
    }

    private void load() {
        JournalStore loaded = store.emptyCopy();
        FileStamps read = new FileStamps(
                service.getAsLong(),
                TimeUnit.NANOSECONDS.toMillis(nowNanos()),
                clocks.wall().millis());
        submit(() -> directory.load(block -> read.read(block, loaded)), () -> {
            isLoaded = true;
            stamps = read;
            boolean hasNews = store.size() > 0;
            needsRewrite = hasNews || read.isOutdated();
            store.addAll(loaded, read::toMonotonic);
            markSaved(Set.of(Saving.values()), hasNews ? 0 : store.lastSequence());
        });
    }

    private void rewrite() {
        Set<Saving> all = Set.of(Saving.values());
        List<ByteString> entries = toSave(all, true);
        long reached = store.lastSequence();
        needsRewrite = false;
        submit(() -> directory.rewrite(entries), () -> markSaved(all, reached));
    }

    private void append() {
        Set<Saving> sorts = EnumSet.copyOf(due);
        due.retainAll(Set.of(Saving.AT_ONCE));
        List<ByteString> entries = toSave(sorts, false);
        long reached = store.lastSequence();
        boolean flush = sorts.contains(Saving.EVERY_MINUTE);
        if (entries.isEmpty() && !flush) {
            markSaved(sorts, reached);
        } else {
            submit(() -> directory.append(entries, flush), () -> markSaved(sorts, reached));
        }
    }

    private List<ByteString> toSave(Set<Saving> sorts, boolean isForNewFile) {
        long from =
                isForNewFile ? 0 : sorts.stream().mapToLong(this::savedOf).min().orElse(0);
        return store.after(from).stream()
                .filter(entry -> {
                    Saving sort = entry.shelf().saving();
                    return sort != Saving.NEVER
                            && sorts.contains(sort)
                            && (isForNewFile || entry.sequence() > savedOf(sort));
                })
                .map(stamps::blockOf)
                .toList();
    }

    private long savedOf(Saving sort) {
        return saved.getOrDefault(sort, 0L);
    }

    private void markSaved(Set<Saving> sorts, long sequence) {
        sorts.forEach(sort -> saved.put(sort, sequence));
    }

    private void submit(Job job, Runnable onSuccess) {
        isBusy = true;
        busySinceNanos = nowNanos();
        diskThread.execute(() -> {
            Runnable outcome = attempt(job, onSuccess);
            thread.execute(() -> {
                isBusy = false;
                outcome.run();
                saveWhatIsDue();
            });
        });
    }

    /** Runs on the disk's thread, and returns what the journal's thread must do with the result. */
    private Runnable attempt(Job job, Runnable onSuccess) {
        try {
            long bytes = job.run();
            return () -> {
                fileBytes = bytes;
                onSuccess.run();
                if (isFailing) {
                    LOG.info("Writing the journal to {} works again.", directory.path());
                }
                isFailing = false;
            };
        } catch (IOException | RuntimeException | OutOfMemoryError failed) {
            return () -> {
                fail(Problem.from(failed).toString());
                needsRewrite = true;
                retryNanos = nowNanos() + RETRY_NANOS;
            };
        }
    }

    private void fail(String reason) {
        if (!isFailing) {
            LOG.warn(
                    "The journal cannot be written to {}: {}. The server keeps it in memory and will retry. Locks are not affected.",
                    directory.path(),
                    reason);
        }
        isFailing = true;
    }

    private long nowNanos() {
        return clocks.nanoTime().getAsLong();
    }
}
