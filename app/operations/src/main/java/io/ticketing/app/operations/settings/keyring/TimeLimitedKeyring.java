package io.ticketing.app.operations.settings.keyring;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Adds a timeout to the calls of another keyring. A native call cannot be interrupted, so a call that hangs keeps its
 * thread. Further calls fail until that call returns, which limits the hung threads to one. This class is thread-safe.
 */
final class TimeLimitedKeyring implements Keyring {
    private final Callable<Keyring> opening;
    private final Duration timeout;
    private @Nullable FutureTask<?> last;
    private volatile @Nullable Keyring delegate;

    /**
     * Creates a wrapper.
     *
     * @param opening opens the underlying keyring on first use, and is called again on each use until it succeeds
     */
    TimeLimitedKeyring(Callable<Keyring> opening, Duration timeout) {
        this.opening = opening;
        this.timeout = timeout;
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        return within(() -> openedKeyring().read(entry));
    }

    @Override
    public boolean readsWithoutPrompt(SecretId entry) throws IOException {
        return within(() -> openedKeyring().readsWithoutPrompt(entry));
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        within(() -> {
            openedKeyring().write(entry, secret);
            return entry;
        });
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        within(() -> {
            openedKeyring().remove(entry);
            return entry;
        });
    }

    /**
     * Returns the underlying keyring, and opens it if necessary. Only one call runs at a time, so no lock is needed.
     */
    private Keyring openedKeyring() throws Exception {
        Keyring opened = delegate == null ? opening.call() : delegate;
        delegate = opened;
        return opened;
    }

    /** Makes this task the current one and returns true if the previous task has finished. */
    private synchronized boolean tryStart(FutureTask<?> task) {
        boolean isFree = last == null || last.isDone();
        last = isFree ? task : last;
        return isFree;
    }

    private <T> T within(Callable<T> call) throws KeyringException {
        FutureTask<T> task = new FutureTask<>(call);
        if (!tryStart(task)) {
            throw new KeyringException(AppProblem.of("keyring.silent"));
        }
        Thread.ofPlatform().name("key-ring").daemon().start(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            throw new KeyringException(AppProblem.of("keyring.silent"));
        } catch (ExecutionException broken) {
            throw broken.getCause() instanceof KeyringException exception
                    ? exception
                    : new KeyringException(AppProblem.of("keyring.refused", Problem.from(broken)));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new KeyringException(AppProblem.of("keyring.silent"));
        }
    }
}
