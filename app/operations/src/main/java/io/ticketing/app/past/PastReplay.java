package io.ticketing.app.past;

import io.ticketing.app.replay.RecordingFacts;
import io.ticketing.app.replay.Replay;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replay of a server's past, whose temporary file goes when it is closed. */
public final class PastReplay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PastReplay.class);

    private final FetchedPast past;
    private final Replay replay;

    /** Stands at this moment, or as near to it as the past goes. */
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

    /** Not started yet. */
    public Replay replay() {
        return replay;
    }

    /** Returns at once; the disk is left to a thread of its own. */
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
