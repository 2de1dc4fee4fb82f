package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.recording.replay.Replay;
import java.io.IOException;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replay of a server's history. Closing it deletes its temporary files. */
public final class HistoryReplay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryReplay.class);

    private final DownloadedHistory history;
    private final Replay replay;

    /** Opens the replay at this moment, or at the nearest moment that the history covers. */
    HistoryReplay(DownloadedHistory history, Instant moment) throws IOException, InterruptedException {
        this.history = history;
        this.replay = Replay.openAt(history.record(), System::nanoTime, moment, history.journal());
    }

    /** Returns the replay, which the caller must start. */
    public Replay replay() {
        return replay;
    }

    /** Closes the replay and deletes its files on a background thread. */
    @Override
    public void close() {
        Thread.ofVirtual().name("console-history").start(this::closeFiles);
    }

    private void closeFiles() {
        replay.close();
        try {
            history.close();
        } catch (IOException left) {
            LOG.warn("{} could not be closed.", replay.metadata().file(), left);
        }
    }
}
