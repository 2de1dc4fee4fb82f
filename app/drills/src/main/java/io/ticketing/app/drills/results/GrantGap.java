package io.ticketing.app.drills.results;

import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A period without a grant. {@link ExplainedGrantGaps} decides whether it is an outage. Instants come from {@link System#nanoTime}. */
public record GrantGap(long fromNanos, long toNanos) {
    /** A gap that is longer than this is worth reporting even if the leader was not affected. */
    public static final long NOTABLE_NANOS = 400_000_000L;

    /** How long a fault, or its undoing, may take to stop the grants. */
    static final long EFFECT_NANOS = 1_000_000_000L;

    /** Splits a period at these sorted grants. The last gap has no length if a grant comes after the period's end. */
    public static List<GrantGap> between(long fromNanos, long[] grants, long toNanos) {
        List<GrantGap> gaps = new ArrayList<>();
        long lastNanos = fromNanos;
        for (long atNanos : grants) {
            if (atNanos > lastNanos) {
                gaps.add(new GrantGap(lastNanos, atNanos));
                lastNanos = atNanos;
            }
        }
        gaps.add(new GrantGap(lastNanos, Math.max(toNanos, lastNanos)));
        return gaps;
    }

    /** Returns the first of the longest gaps. */
    public static Optional<GrantGap> longest(Stream<GrantGap> gaps) {
        return gaps.reduce((longest, next) -> next.nanos() > longest.nanos() ? next : longest);
    }

    /** Returns whether something that happened at this instant may have caused or prolonged the gap. */
    public boolean mayResultFrom(long causeNanos) {
        return causeNanos < toNanos && fromNanos < causeNanos + EFFECT_NANOS;
    }

    /** Returns whether the gaps share more than an instant. Two gaps on either side of one grant do not. */
    public boolean overlaps(GrantGap other) {
        return fromNanos < other.toNanos && other.fromNanos < toNanos;
    }

    public boolean isNotable() {
        return nanos() > NOTABLE_NANOS;
    }

    public long nanos() {
        return toNanos - fromNanos;
    }

    public double millis() {
        return nanos() / 1e6;
    }

    /** Returns the length as the console shows it. */
    public String length() {
        return Formats.measured(Duration.ofNanos(nanos()));
    }
}
