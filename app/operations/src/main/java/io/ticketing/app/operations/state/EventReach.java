package io.ticketing.app.operations.state;

import io.ticketing.observer.Signal;
import java.util.OptionalLong;

/**
 * How far a node's events have arrived. A server sends its present keys before the events that it has kept, and prefers
 * keys on a slow link, so the events can be minutes behind. No message says that they are complete. But a server sends
 * statistics and heartbeats, here called beats, only while the link has room, and then sends the events that are due.
 * Instants use the local monotonic clock.
 *
 * @param untilNanos the instant up to which all events have arrived or were reported as missed, once that is known
 * @param beatNanos when the server made the last beat
 * @param sinceBeat what has arrived last since that beat
 */
public record EventReach(OptionalLong untilNanos, long beatNanos, Traffic sinceBeat) {
    /** A healthy server beats every second, and the events that belong to a message follow it at once. */
    public static final long IN_STEP_NANOS = 1_250_000_000L;

    static final EventReach NONE = new EventReach(OptionalLong.empty(), 0, Traffic.MANY_KEYS);

    /** Beats that are closer together may be from one round of sending, which leaves no time for events between them. */
    private static final long ROUND_NANOS = 200_000_000L;

    /** So many changed keys can fill the link, so that the events have to wait. */
    private static final int MANY = 250;

    /** What a link has carried. */
    public enum Traffic {
        NO_EVENTS,
        EVENTS,
        MANY_KEYS
    }

    /**
     * Returns the reach after a node's message.
     *
     * @param isFollowed whether the node supplies the keys and they are complete; until then it may hold events back
     */
    EventReach after(Signal signal, boolean isFollowed) {
        return switch (signal) {
            case Signal.Events batch
            when !batch.events().isEmpty() ->
                new EventReach(OptionalLong.of(batch.events().getLast().atNanos()), beatNanos, Traffic.EVENTS);
            case Signal.Snapshot all -> new EventReach(untilNanos, all.asOfNanos(), Traffic.MANY_KEYS);
            case Signal.Delta some
            when some.changed().size() + some.gone().size() >= MANY ->
                new EventReach(untilNanos, beatNanos, Traffic.MANY_KEYS);
            case Signal.Delta none
            when isFollowed && none.changed().isEmpty() && none.gone().isEmpty() -> beat(none.asOfNanos());
            case Signal.Figures figures when isFollowed -> beat(figures.asOfNanos());
            default -> this;
        };
    }

    private EventReach beat(long madeNanos) {
        if (madeNanos - beatNanos < ROUND_NANOS) {
            return this;
        }
        OptionalLong sure = sinceBeat == Traffic.NO_EVENTS
                ? OptionalLong.of(Math.max(beatNanos, untilNanos.orElse(beatNanos)))
                : untilNanos;
        boolean isInStep =
                sinceBeat != Traffic.MANY_KEYS && sure.isPresent() && madeNanos - sure.getAsLong() <= IN_STEP_NANOS;
        return new EventReach(isInStep ? OptionalLong.of(madeNanos) : sure, madeNanos, Traffic.NO_EVENTS);
    }
}
