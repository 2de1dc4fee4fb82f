package io.ticketing.tls;

import java.util.Optional;

/** Searches the chain of causes of an exception. */
public final class Causes {
    private Causes() {}

    /** Returns the first exception of this type in the chain, starting with the exception itself. */
    public static <T> Optional<T> find(Class<T> kind, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (kind.isInstance(cause)) {
                return Optional.of(kind.cast(cause));
            }
        }
        return Optional.empty();
    }
}
