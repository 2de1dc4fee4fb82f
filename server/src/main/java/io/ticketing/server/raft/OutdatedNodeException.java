package io.ticketing.server.raft;

import io.ticketing.server.config.ServerVersion;
import java.io.IOException;

/** A node runs a version that this one cannot work with. The message is for the operator. */
final class OutdatedNodeException extends IOException {
    private static final long serialVersionUID = 1L;

    OutdatedNodeException(int slot) {
        super("The node at slot " + slot + " runs version 0.5.0 or earlier, and this is version " + ServerVersion.text()
                + ", which works only with 0.6.0 or later. Stop all nodes that are older, upgrade them, and start them"
                + " with their data directories.");
    }
}
