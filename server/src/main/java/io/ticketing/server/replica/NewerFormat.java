package io.ticketing.server.replica;

import java.io.IOException;

/** Thrown if a log entry or a snapshot is intact but was written in the format of a later release. */
public final class NewerFormat extends IOException {
    private static final long serialVersionUID = 1L;

    NewerFormat(String what, int found, int known) {
        super(what + " has format " + found + ", of a newer release; this release reads " + known
                + ". Nothing is damaged: start this node with the newer release.");
    }
}
