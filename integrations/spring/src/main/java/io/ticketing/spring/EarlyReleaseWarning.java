package io.ticketing.spring;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns once of a transaction that commits after a lock was released inside it. It waits for the commit, because a
 * release in a callback such as {@code afterCommit} also seems to be inside the transaction. This class is thread-safe.
 */
final class EarlyReleaseWarning {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingLockRegistry.class);

    /** Is true while one transaction is watched, and for good after the warning. */
    private final AtomicBoolean isTaken = new AtomicBoolean();

    /** Notes that this thread has released the key. */
    void released(String key) {
        if (TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && isTaken.compareAndSet(false, true)) {
            TransactionSynchronizationManager.registerSynchronization(new Watch(key));
        }
    }

    private final class Watch implements TransactionSynchronization {
        private final String key;
        private boolean hasWarned;

        Watch(String key) {
            this.key = key;
        }

        @Override
        public void afterCommit() {
            hasWarned = true;
            LOG.warn(
                    "The lock {} was released before the transaction around it ({}) was committed. The next holder"
                            + " can read old data and overwrite that transaction's changes. Take the lock first, and"
                            + " begin and commit the transaction inside it. This is logged only once.",
                    key,
                    Objects.requireNonNullElse(
                            TransactionSynchronizationManager.getCurrentTransactionName(), "without a name"),
                    new Throwable("The transaction was committed here."));
        }

        @Override
        public void afterCompletion(int status) {
            isTaken.set(hasWarned);
        }
    }
}
