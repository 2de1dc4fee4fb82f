package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for another key ring only so long. A call that does not come back keeps its thread, since nothing can interrupt a
 * foreign library; until it does come back nothing else is asked, so that there is one such thread at most. Thread-safe.
 */
final class TimeLimitedKeyRing implements KeyRing {
    private final Supplier<KeyRing> opening;
    private final Duration patience;
    private @Nullable FutureTask<?> last;
    private volatile @Nullable KeyRing slow;

    /** @param opening called once, when the key ring is first needed */
    TimeLimitedKeyRing(Supplier<KeyRing> opening, Duration patience) {
        this.opening = opening;
        this.patience = patience;
    }

    @Override
    public KeyRingLookup read(SecretId entry) {
        return within(slow -> slow.read(entry), KeyRingLookup.Failed::new);
    }

    @Override
    public Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
        return within(slow -> slow.write(entry, secret), Optional::of);
    }

    @Override
    public Optional<KeyRingFailure> remove(SecretId entry) {
        return within(slow -> slow.remove(entry), Optional::of);
    }

    /** One call at a time comes here. */
    private KeyRing ring() {
        KeyRing opened = slow == null ? opening.get() : slow;
        slow = opened;
        return opened;
    }

    /** Whether whatever was asked before is over. */
    private synchronized boolean isNext(FutureTask<?> task) {
        boolean isFree = last == null || last.isDone();
        last = isFree ? task : last;
        return isFree;
    }

    private <T> T within(Function<KeyRing, T> call, Function<KeyRingFailure, T> failed) {
        FutureTask<T> task = new FutureTask<>(() -> call.apply(ring()));
        if (!isNext(task)) {
            return failed.apply(new KeyRingFailure(KeyRingFailure.Kind.SILENT));
        }
        Thread.ofPlatform().name("key-ring").daemon().start(task);
        try {
            return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            return failed.apply(new KeyRingFailure(KeyRingFailure.Kind.SILENT));
        } catch (ExecutionException | CancellationException broken) {
            return failed.apply(new KeyRingFailure(KeyRingFailure.Kind.REFUSED, String.valueOf(broken.getMessage())));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return failed.apply(new KeyRingFailure(KeyRingFailure.Kind.SILENT));
        }
    }
}
