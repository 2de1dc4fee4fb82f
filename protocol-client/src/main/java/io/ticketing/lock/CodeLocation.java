package io.ticketing.lock;

import org.jspecify.annotations.Nullable;

/** A stack for a log message. It is an exception because loggers print those, and it is never thrown. */
final class CodeLocation extends Exception {
    private static final long serialVersionUID = 1;

    /** Captures the stack of the current thread. */
    CodeLocation(String message) {
        super(message);
    }

    CodeLocation(String message, StackTraceElement[] frames, @Nullable CodeLocation cause) {
        super(message, cause);
        setStackTrace(frames);
    }
}
