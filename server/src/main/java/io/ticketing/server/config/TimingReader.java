package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.ELECTION_TIMEOUT;
import static io.ticketing.server.config.ServerSettings.HEARTBEAT;

import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.TypedText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Reads the heartbeat interval and the election timeout. If only one of them is set, the other's default adjusts to
 * fit.
 */
final class TimingReader {
    private static final int MAX_MILLIS = 600_000;
    /**
     * The election timeout must be at least this many heartbeat intervals, or one late heartbeat would depose the
     * leader.
     */
    private static final int MIN_HEARTBEATS = 2;

    private static final int DEFAULT_HEARTBEATS = 3;

    record Range(int min, int max) {
        /** Returns the range from {@code min} to twice that. The spread makes split votes unlikely. */
        static Range from(int min) {
            return new Range(min, 2 * min);
        }
    }

    private TimingReader() {}

    static ClusterTiming read(ConfigCheck check) {
        Optional<Integer> named = check.find(HEARTBEAT);
        int wanted = named.orElseGet(HEARTBEAT::defaultValue);
        Range usual = ELECTION_TIMEOUT.defaultValue();
        Range range = check.find(ELECTION_TIMEOUT)
                .orElse(DEFAULT_HEARTBEATS * wanted > usual.min() ? Range.from(DEFAULT_HEARTBEATS * wanted) : usual);
        int heartbeat = named.orElse(Math.clamp(range.min() / DEFAULT_HEARTBEATS, 1, wanted));
        if (heartbeat * MIN_HEARTBEATS > range.min()) {
            check.report(
                    named.isPresent() ? HEARTBEAT : ELECTION_TIMEOUT,
                    "A heartbeat every " + heartbeat + " ms is too slow for the election timeout of " + range.min()
                            + " ms. Use a heartbeat of at most " + range.min() / MIN_HEARTBEATS
                            + " ms, or a timeout of at least "
                            + heartbeat * MIN_HEARTBEATS + " ms.");
        }
        return new ClusterTiming(heartbeat, range.min(), range.max());
    }

    static int heartbeat(String text) {
        return millis(text)
                .orElseThrow(() ->
                        new IllegalArgumentException("The heartbeat must be a whole number of milliseconds from 1 to "
                                + MAX_MILLIS + ", not \"" + text + "\"."));
    }

    static Range electionTimeout(String text) {
        return range(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "The election timeout must be MIN or MIN..MAX in whole milliseconds from 1 to " + MAX_MILLIS
                                + " with MAX above MIN, such as 300..600, not \"" + text + "\"."));
    }

    private static Optional<Range> range(String text) {
        String[] ends = TypedText.plain(text).split("\\.\\.|[-–]", 2);
        if (ends.length == 1) {
            return millis(text).map(Range::from);
        }
        Optional<Integer> max = millis(ends[1]);
        // In "1..2s" the unit applies to both ends.
        String unit = ends[0].chars().anyMatch(Character::isLetter) ? "" : ends[1].replaceAll("\\P{L}", "");
        return millis(ends[0] + unit)
                .flatMap(min -> max.filter(end -> end > min).map(end -> new Range(min, end)));
    }

    private static Optional<Integer> millis(String text) {
        return DurationText.wholeInRange(text, ChronoUnit.MILLIS, 1, MAX_MILLIS).stream()
                .boxed()
                .findFirst();
    }
}
