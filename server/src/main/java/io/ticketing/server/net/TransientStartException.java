package io.ticketing.server.net;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a server cannot start now but may start later with the same settings and data. For example, a host name
 * does not resolve yet, an address is not assigned yet, or a disk is full. The message is written for the user.
 */
public final class TransientStartException extends IOException {
    private static final long serialVersionUID = 1L;

    public TransientStartException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
