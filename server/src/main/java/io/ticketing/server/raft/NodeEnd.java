package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a node that cannot or must not go on, and says why. Thread-safe. */
final class NodeEnd {
    static final String AFTER_FAILURE = " See that its disk has room and is sound, and that it has memory and file"
            + " handles, then start it again.";

    private static final Logger LOG = LoggerFactory.getLogger(NodeEnd.class);

    private final NodeFiles files;
    private final Consumer<String> broken;

    NodeEnd(NodeFiles files, Consumer<String> broken) {
        this.files = files;
        this.broken = broken;
    }

    /** Until it is started again. */
    void failed(String sentence) {
        broken.accept(sentence);
    }

    void died(Thread thread, Throwable cause) {
        LOG.debug("Thread {} died.", thread.getName(), cause);
        failed("This server cannot go on without its thread " + thread.getName() + ", which died of " + cause + "."
                + AFTER_FAILURE);
    }

    /** For threads that the node cannot do without. */
    ThreadGroup threads() {
        return new ThreadGroup("ticketing-raft") {
            @Override
            public void uncaughtException(Thread thread, Throwable cause) {
                died(thread, cause);
            }
        };
    }

    /** For good: a service manager that starts it again is refused with the same words. */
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

    /** @throws IOException with the words of {@link #removed}, if the node ended so */
    static void checkNotRemoved(NodeFiles files) throws IOException {
        if (Files.exists(files.removed())) {
            throw new IOException(new String(Files.readAllBytes(files.removed()), StandardCharsets.UTF_8));
        }
    }
}
