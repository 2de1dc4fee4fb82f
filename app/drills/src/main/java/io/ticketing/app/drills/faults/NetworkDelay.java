package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.DurationText;
import java.time.Duration;
import java.util.Optional;

/** The delay of a slow network, which applies to each direction. */
public final class NetworkDelay {
    /** Its round trip is still shorter than the default election timeout. */
    public static final Duration DEFAULT = Duration.ofMillis(100);

    private static final Duration MIN = Duration.ofMillis(1);
    private static final Duration MAX = Duration.ofSeconds(10);

    private NetworkDelay() {}

    /** Parses a delay. It needs a unit, because other times without one are seconds, which nobody would mean here. */
    public static Optional<Duration> parse(String text) {
        return DurationText.read(text)
                .filter(delay -> delay.compareTo(MIN) >= 0 && delay.compareTo(MAX) <= 0)
                .map(delay -> Duration.ofMillis(delay.toMillis()));
    }

    /** Says what {@link #parse} accepts, as a part of a sentence. */
    public static Problem expected() {
        return AppProblem.of("plan.is.delay");
    }
}
