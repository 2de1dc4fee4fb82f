package io.ticketing.lock;

import io.ticketing.protocol.KeyText;
import java.util.Optional;

/**
 * The code that asked for a lock.
 *
 * @param thread the thread that blocked for the lock, or empty for an asynchronous acquire
 * @param call the stack of the call, which is captured only while long holds are reported
 */
record Acquirer(Optional<Thread> thread, Optional<CodeLocation> call) {
    /** Describes the caller of a method that blocks until it has the lock. */
    static Acquirer blocking(boolean capturesCall) {
        return new Acquirer(Optional.of(Thread.currentThread()), call(capturesCall));
    }

    static Acquirer asynchronous(boolean capturesCall) {
        return new Acquirer(Optional.empty(), call(capturesCall));
    }

    private static Optional<CodeLocation> call(boolean isCaptured) {
        return isCaptured ? Optional.of(new CodeLocation("The lock was acquired here.")) : Optional.empty();
    }

    /** Returns the thread's present stack with the call as its cause, or as much of the two as is known. */
    Optional<CodeLocation> locate() {
        return thread.map(Thread::getStackTrace)
                .filter(frames -> frames.length > 0)
                .map(frames -> new CodeLocation(
                        "The thread is here now. It may have passed the lock on, or missed its release.",
                        frames,
                        call.orElse(null)))
                .or(() -> call);
    }

    /** Completes the words "acquired …". The id is the one in a thread dump, and a virtual thread may have no name. */
    String describe() {
        return thread.map(known -> "by thread \"" + KeyText.escaped(known.getName()) + "\" #" + known.getId()
                        + (known.isAlive() ? "" : ", which has ended"))
                .orElse("asynchronously");
    }
}
