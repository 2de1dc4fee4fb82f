package io.ticketing.server.replica;

import java.io.IOException;

/** Thrown if a log entry or a snapshot is intact but was written in the format of a later release. */
public final class NewerFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    NewerFormatException(String what, int found, int known) {
        super(what + " has format " + found + " from a newer release, but this release reads only formats up to "
                + known + ". Nothing is damaged. Start this node with the newer release.");
    }
}
