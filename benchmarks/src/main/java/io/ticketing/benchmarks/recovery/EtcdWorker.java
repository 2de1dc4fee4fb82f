package io.ticketing.benchmarks.recovery;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lock.LockResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One worker of the load on etcd's lock service.
 *
 * <p>etcd answers a request that was lost with its leader only after several election timeouts, so the worker gives up
 * an attempt much sooner and tries again. It first revokes the lease of that attempt, which removes whatever the attempt
 * has left in a queue. No key therefore stays locked until a lease ends.
 */
final class EtcdWorker implements Runnable {
    private static final Duration ATTEMPT = Duration.ofMillis(500);
    /** An attempt to lock includes the time in the key's queue. */
    private static final Duration LOCK_ATTEMPT = Duration.ofSeconds(1);

    private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(50);
    /** One lease serves many operations, for as long as it is sure to outlast a wait and a hold. */
    private static final Duration LEASE_REUSE = HoldingLoad.LEASE.dividedBy(2);

    private static final long NO_LEASE = 0;

    private final Client client;
    private final Ledger ledger;
    private int key;
    private long lease = NO_LEASE;
    private long leasedNanos;
    private boolean isLeaseInDoubt;

    EtcdWorker(Client client, Ledger ledger, int firstKey) {
        this.client = client;
        this.ledger = ledger;
        this.key = firstKey;
    }

    @Override
    public void run() {
        try {
            while (true) {
                operate();
                key = (key + 1) % HoldingLoad.KEYS;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void operate() throws InterruptedException {
        Optional<LockResponse> grant = acquire(System.nanoTime() + HoldingLoad.WAIT.toNanos());
        if (grant.isEmpty()) {
            ledger.timedOut();
            return;
        }
        ledger.granted(key, grant.get().getHeader().getRevision());
        Thread.sleep(HoldingLoad.HOLD);
        ledger.releasing(key);
        if (release(grant.get(), System.nanoTime() + HoldingLoad.LEASE.toNanos())) {
            ledger.released();
        } else {
            ledger.failed("failed release: no answer");
        }
    }

    private Optional<LockResponse> acquire(long endNanos) throws InterruptedException {
        ByteSequence name = ByteSequence.from("bench-" + key, StandardCharsets.UTF_8);
        while (revokeIfInDoubt(endNanos) && ensureLease(endNanos)) {
            Optional<LockResponse> grant = attempt(client.getLockClient().lock(name, lease), LOCK_ATTEMPT, endNanos);
            if (grant.isPresent()) {
                return grant;
            }
            isLeaseInDoubt = true;
        }
        return Optional.empty();
    }

    private boolean release(LockResponse grant, long endNanos) throws InterruptedException {
        isLeaseInDoubt = attempt(client.getLockClient().unlock(grant.getKey()), ATTEMPT, endNanos)
                .isEmpty();
        return revokeIfInDoubt(endNanos);
    }

    private boolean revokeIfInDoubt(long endNanos) throws InterruptedException {
        while (isLeaseInDoubt && System.nanoTime() - endNanos < 0) {
            CompletableFuture<Boolean> isGone = client.getLeaseClient()
                    .revoke(lease)
                    .handle((_, error) -> error == null || error.toString().contains("lease not found"));
            if (attempt(isGone, ATTEMPT, endNanos).orElse(false)) {
                isLeaseInDoubt = false;
                lease = NO_LEASE;
            } else if (isGone.isDone()) {
                Thread.sleep(PAUSE_AFTER_ERROR);
            }
        }
        return !isLeaseInDoubt;
    }

    private boolean ensureLease(long endNanos) throws InterruptedException {
        if (System.nanoTime() - leasedNanos > LEASE_REUSE.toNanos()) {
            lease = NO_LEASE;
        }
        while (lease == NO_LEASE && System.nanoTime() - endNanos < 0) {
            leasedNanos = System.nanoTime();
            attempt(client.getLeaseClient().grant(HoldingLoad.LEASE.toSeconds()), ATTEMPT, endNanos)
                    .ifPresent(granted -> lease = granted.getID());
        }
        return lease != NO_LEASE;
    }

    private static <T> Optional<T> attempt(CompletableFuture<T> answer, Duration patience, long endNanos)
            throws InterruptedException {
        try {
            long nanos = Math.min(patience.toNanos(), endNanos - System.nanoTime());
            return Optional.of(answer.get(nanos, TimeUnit.NANOSECONDS));
        } catch (TimeoutException unanswered) {
            return Optional.empty();
        } catch (ExecutionException error) {
            Thread.sleep(PAUSE_AFTER_ERROR);
            return Optional.empty();
        }
    }
}
