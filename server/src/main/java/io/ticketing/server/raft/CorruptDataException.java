package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if a node's data on disk is corrupt or incomplete. */
final class CorruptDataException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception for a file.
     *
     * @param what the rest of the sentence after the path, without a final period
     */
    CorruptDataException(Path path, String what) {
        super(path + " " + what);
    }
}
