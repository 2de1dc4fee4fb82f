package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Path;

/** A node cannot start because nothing can be written just now. Its settings and data are in order: a later start may succeed. */
public final class DiskUnavailable extends IOException {
    private static final long serialVersionUID = 1L;

    DiskUnavailable(Path directory, IOException cause) {
        super(
                "Nothing can be written in " + directory + ": " + OpeningFailure.rootOf(cause)
                        + ". See that its disk has room and is sound, then start this node again.",
                cause);
    }
}
