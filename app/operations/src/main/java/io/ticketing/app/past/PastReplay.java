package io.ticketing.app.past;

import io.ticketing.app.replay.RecordingFacts;
import io.ticketing.app.replay.Replay;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replay of a server's history. Closing it deletes its temporary files. */
public final class PastReplay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PastReplay.class);

    private final FetchedPast past;
    private final Replay replay;

    /** Opens the replay at this moment, or at the nearest moment that the history covers. */
    PastReplay(FetchedPast past, Instant moment) throws IOException {
        this.past = past;
        this.replay = Replay.open(past.record(), System::nanoTime);
        RecordingFacts facts = replay.recorded();
        if (moment.toEpochMilli() > facts.startWallMillis()) {
            replay.moveTo(facts.startNanos()
                    + Math.min(
                            facts.lengthNanos(),
                            TimeUnit.MILLISECONDS.toNanos(moment.toEpochMilli() - facts.startWallMillis())));
        }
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
            past.close();
        } catch (IOException left) {
            LOG.warn("{} could not be closed.", replay.recorded().file(), left);
        }
    }
}
