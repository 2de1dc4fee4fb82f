package io.ticketing.history;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Records operations when they are called and when they return, and passes them to a sink. This class is thread-safe.
 *
 * <p>The sink receives each operation twice with the same id: with an unknown outcome when it is called, and again when
 * it returns. What the sink has received is therefore a valid client history at any moment, even after a crash.
 */
public final class HistoryRecorder {
    private final LongSupplier nanoTime;
    private final Consumer<? super Operation> sink;
    private final Object turn = new Object();
    private long lastId;

    /**
     * Creates a recorder.
     *
     * @param nanoTime a monotonic clock that all recorded clients share
     * @param sink receives the operations one at a time, and should return quickly
     */
    public HistoryRecorder(LongSupplier nanoTime, Consumer<? super Operation> sink) {
        this.nanoTime = nanoTime;
        this.sink = sink;
    }

    /** Records that a request is about to be sent. Report the request's outcome to the returned object. */
    public Call called(String client, Request request) {
        synchronized (turn) {
            Operation operation = Operation.open(++lastId, client, request, nanoTime.getAsLong());
            sink.accept(operation);
            return new Call(operation);
        }
    }

    /** A recorded request whose outcome is still to be reported. */
    public final class Call {
        private final Operation operation;
        private final AtomicBoolean returned = new AtomicBoolean();

        private Call(Operation operation) {
            this.operation = operation;
        }

        /** Records the outcome. Only the first call counts, and any thread may make it. */
        public void returned(Outcome outcome) {
            if (returned.compareAndSet(false, true)) {
                long now = nanoTime.getAsLong();
                synchronized (turn) {
                    sink.accept(operation.returned(outcome, now));
                }
            }
        }
    }
}
