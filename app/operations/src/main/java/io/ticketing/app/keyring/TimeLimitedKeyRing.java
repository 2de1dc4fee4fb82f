package io.ticketing.app.keyring;

import io.ticketing.app.words.AppProblem;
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
 * Waits for another key ring only so long. A call that does not come back keeps its thread, since nothing can interrupt a
 * foreign library; until it does come back nothing else is asked, so that there is one such thread at most. Thread-safe.
 */
final class TimeLimitedKeyRing implements KeyRing {
    private final Callable<KeyRing> opening;
    private final Duration patience;
    private @Nullable FutureTask<?> last;
    private volatile @Nullable KeyRing slow;

    /** @param opening called when the key ring is needed, until it has given one */
    TimeLimitedKeyRing(Callable<KeyRing> opening, Duration patience) {
        this.opening = opening;
        this.patience = patience;
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        return within(() -> ring().read(entry));
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        within(() -> {
            ring().write(entry, secret);
            return entry;
        });
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        within(() -> {
            ring().remove(entry);
            return entry;
        });
    }

    /** One call at a time comes here. */
    private KeyRing ring() throws Exception {
        KeyRing opened = slow == null ? opening.call() : slow;
        slow = opened;
        return opened;
    }

    /** Whether whatever was asked before is over. */
    private synchronized boolean isNext(FutureTask<?> task) {
        boolean isFree = last == null || last.isDone();
        last = isFree ? task : last;
        return isFree;
    }

    private <T> T within(Callable<T> call) throws KeyRingFailure {
        FutureTask<T> task = new FutureTask<>(call);
        if (!isNext(task)) {
            throw new KeyRingFailure(AppProblem.of("keyring.silent"));
        }
        Thread.ofPlatform().name("key-ring").daemon().start(task);
        try {
            return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            throw new KeyRingFailure(AppProblem.of("keyring.silent"));
        } catch (ExecutionException broken) {
            throw broken.getCause() instanceof KeyRingFailure failure
                    ? failure
                    : new KeyRingFailure(AppProblem.of("keyring.refused", Problem.from(broken)));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new KeyRingFailure(AppProblem.of("keyring.silent"));
        }
    }
}
