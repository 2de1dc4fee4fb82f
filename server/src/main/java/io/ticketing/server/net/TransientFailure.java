package io.ticketing.server.net;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A server cannot start now, but the same settings and data may work at the next attempt: a name does not resolve yet, an address is
 * not assigned yet, or a disk is full. The message is a sentence for people.
 */
public final class TransientFailure extends IOException {
    private static final long serialVersionUID = 1L;

    public TransientFailure(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
