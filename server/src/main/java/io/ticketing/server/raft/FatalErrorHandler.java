package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a node that cannot or must not continue, and reports the reason. This class is thread-safe. */
final class FatalErrorHandler {
    static final String AFTER_FAILURE =
            " Check that the disk is healthy and has free space, and that the process has enough memory and file"
                    + " descriptors. Then start the server again.";

    private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

    private final NodeFiles files;
    private final Consumer<String> broken;

    FatalErrorHandler(NodeFiles files, Consumer<String> broken) {
        this.files = files;
        this.broken = broken;
    }

    /** Stops the node after a failure. The node may be started again later. */
    void failed(String sentence) {
        broken.accept(sentence);
    }

    void died(Thread thread, Throwable cause) {
        LOG.debug("Thread {} died.", thread.getName(), cause);
        failed("This server must stop because its thread " + thread.getName() + " failed with " + cause + "."
                + AFTER_FAILURE);
    }

    /** Returns a thread group for essential threads. An uncaught exception in any of them stops the node. */
    ThreadGroup threads() {
        return new ThreadGroup("ticketing-raft") {
            @Override
            public void uncaughtException(Thread thread, Throwable cause) {
                died(thread, cause);
            }
        };
    }

    /**
     * Stops the node permanently. The message is saved, so that a restart by a service manager fails with the same
     * message.
     */
    synchronized void removed(String sentence) {
        try {
            if (Files.notExists(files.removed())) {
                WholeFile.write(files.removed(), sentence);
            }
        } catch (IOException failed) {
            LOG.warn("Cannot write {}: {}", files.removed(), failed.getMessage());
        }
        broken.accept(sentence);
    }

    /**
     * Checks that the node has not been stopped permanently by an earlier call of {@link #removed}.
     *
     * @throws IOException with the message that was saved then, if it has
     */
    static void checkNotRemoved(NodeFiles files) throws IOException {
        if (Files.exists(files.removed())) {
            throw new IOException(new String(Files.readAllBytes(files.removed()), StandardCharsets.UTF_8));
        }
    }
}
