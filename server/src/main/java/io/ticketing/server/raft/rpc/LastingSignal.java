package io.ticketing.server.raft.rpc;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal that ends the next wait if nobody is waiting yet. Ratis' own is lost if it comes after a thread has looked for
 * work and before that thread waits. Any thread may signal, and one thread waits.
 */
final class LastingSignal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    LastingSignal(Object owner) {
        super(owner);
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return signals.tryAcquire(time, unit);
    }

    /** One pending signal is enough, because the woken thread finds all the work that there is by then. */
    @Override
    public void signal() {
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }
}
