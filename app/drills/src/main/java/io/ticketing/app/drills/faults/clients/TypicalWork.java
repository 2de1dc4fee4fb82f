package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how long an application usually works under some keys. */
public final class TypicalWork {
    static final int SAMPLES = 15;

    private TypicalWork() {}

    /** Returns the median work of the newest holds that were released within their lease. Give the newest hold first. */
    public static Optional<Duration> of(Stream<Hold> newestFirst) {
        return median(newestFirst
                .filter(hold -> hold.releasedNanos().isPresent() && !hold.outlastedLease())
                .limit(SAMPLES)
                .map(hold -> Duration.ofNanos(hold.releasedNanos().orElseThrow() - hold.receivedNanos())));
    }

    static Optional<Duration> median(Stream<Duration> work) {
        List<Duration> sorted = work.sorted().toList();
        return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted.get((sorted.size() - 1) / 2));
    }
}
