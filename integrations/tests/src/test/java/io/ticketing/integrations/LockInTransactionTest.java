package io.ticketing.integrations;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.WireVersion;
import io.ticketing.spring.TicketingLockRegistry;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.integration.transaction.PseudoTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks when the registry warns of a lock that is released before a commit. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LockInTransactionTest {
    @AutoClose
    private final LockServer server = new LockServer();

    @AutoClose
    private final LogLines log = new LogLines(TicketingLockRegistry.class);

    private final Lock lock =
            new TicketingLockRegistry(server.connect(WireVersion.V0_3), "app:", ofMinutes(4)).obtain("order");
    private final TransactionTemplate transaction = new TransactionTemplate(new PseudoTransactionManager());

    private void lockAndUnlock(TransactionStatus unused) {
        underLock(() -> {});
    }

    private void underLock(Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    @Test
    void aReleaseBeforeTheCommitIsLoggedOnceWithItsKeyAndItsTransaction() {
        transaction.setName("Orders.ship");
        for (int i = 0; i < 2; i++) {
            transaction.executeWithoutResult(status -> {
                lockAndUnlock(status);
                lockAndUnlock(status);
            });
        }

        assertThat(log.lines).singleElement().asString().contains("app:order", "Orders.ship");
    }

    @Test
    void aTransactionInsideTheLockIsNotLoggedEvenIfItLocksAgain() {
        underLock(() -> transaction.executeWithoutResult(this::lockAndUnlock));

        assertThat(log.lines).isEmpty();
    }

    @Test
    void aTransactionThatWritesNothingIsNotLoggedAndDoesNotUseUpTheWarning() {
        transaction.executeWithoutResult(status -> {
            lockAndUnlock(status);
            status.setRollbackOnly();
        });
        transaction.setReadOnly(true);
        transaction.executeWithoutResult(this::lockAndUnlock);
        assertThat(log.lines).isEmpty();

        transaction.setReadOnly(false);
        transaction.executeWithoutResult(this::lockAndUnlock);
        assertThat(log.lines).hasSize(1);
    }

    @Test
    void aReleaseInACallbackAfterTheCommitIsNotLoggedAndDoesNotUseUpTheWarning() {
        unlockIn(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                lock.unlock();
            }
        });
        unlockIn(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                lock.unlock();
            }
        });
        assertThat(server.keyCount()).isZero();
        assertThat(log.lines).isEmpty();

        transaction.executeWithoutResult(this::lockAndUnlock);
        assertThat(log.lines).hasSize(1);
    }

    private void unlockIn(TransactionSynchronization callback) {
        transaction.executeWithoutResult(_ -> {
            lock.lock();
            TransactionSynchronizationManager.registerSynchronization(callback);
        });
    }
}
