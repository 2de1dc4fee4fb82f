package io.ticketing.app.insight;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The holds and waits that ended, a bounded number of all, and of the one that is looked at a number of its own. */
final class TimeLine {

    private final int limit;
    private final int focusLimit;
    private final ArrayDeque<Bar> ended = new ArrayDeque<>();

    private final ArrayDeque<Bar> ofFocus = new ArrayDeque<>();
    private @Nullable Subject focus;
    private long leftOut;
    private long keptSinceNanos = Long.MIN_VALUE;
    private long focusKeptSinceNanos = Long.MIN_VALUE;

    /**
     * An empty one.
     *
     * @param limit how many bars are kept of all subjects
     * @param focusLimit how many of the one that is looked at, even when they are older than those
     */
    TimeLine(int limit, int focusLimit) {
        this.limit = limit;
        this.focusLimit = focusLimit;
    }

    void add(Bar bar) {
        ended.addLast(bar);
        if (ended.size() > limit) {
            keptSinceNanos = ended.removeFirst().toNanos();
            leftOut++;
        }
        if (focus != null && bar.isOf(focus)) {
            addToFocus(bar);
        }
    }

    private void addToFocus(Bar bar) {
        ofFocus.addLast(bar);
        if (ofFocus.size() > focusLimit) {
            focusKeptSinceNanos = ofFocus.removeFirst().toNanos();
        }
    }

    /** Looks at this subject from now on. */
    void focusOn(Optional<Subject> wanted) {
        if (!wanted.equals(Optional.ofNullable(focus))) {
            focus = wanted.orElse(null);
            ofFocus.clear();
            focusKeptSinceNanos = keptSinceNanos;
            wanted.ifPresent(this::readAgain);
        }
    }

    private void readAgain(Subject subject) {
        ended.stream().filter(bar -> bar.isOf(subject)).forEach(this::addToFocus);
    }

    /** With those of its bars that last. */
    TimeLineSnapshot snapshot(
            Function<Subject, Stream<Bar>> lasting, OpenWaits open, long nowNanos, ServerClock clock) {
        if (focus == null) {
            return TimeLineSnapshot.NONE;
        }

        return new TimeLineSnapshot(
                Optional.of(focus),
                Stream.concat(ofFocus.stream(), lasting.apply(focus)).toList(),
                open.unseen(focus, nowNanos),
                open.coverage().gaps(),
                leftOut,
                Math.max(focusKeptSinceNanos, open.coverage().fromNanos(nowNanos)),
                nowNanos,
                clock.wallAt(nowNanos),
                clock.lastSet());
    }

    void clear() {
        ended.clear();
        ofFocus.clear();
        keptSinceNanos = Long.MIN_VALUE;
        focusKeptSinceNanos = Long.MIN_VALUE;
        leftOut = 0;
    }
}
