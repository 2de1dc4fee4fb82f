package io.ticketing.app.insight;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The holds and waits that ended, a bounded number of all, and of the one that is looked at a number of its own. */
final class TimeLine {
    private static final int MAX_GAPS = 1_000;

    private final int limit;
    private final int focusLimit;
    private final ArrayDeque<Bar> ended = new ArrayDeque<>();
    private final ArrayDeque<Gap> gaps = new ArrayDeque<>();
    private final ArrayDeque<Bar> ofFocus = new ArrayDeque<>();
    private @Nullable Subject focus;
    private long leftOut;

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
            ended.removeFirst();
            leftOut++;
        }
        if (focus != null && bar.isOf(focus)) {
            addToFocus(bar);
        }
    }

    private void addToFocus(Bar bar) {
        ofFocus.addLast(bar);
        if (ofFocus.size() > focusLimit) {
            ofFocus.removeFirst();
        }
    }

    void add(Gap gap) {
        gaps.addLast(gap);
        if (gaps.size() > MAX_GAPS) {
            gaps.removeFirst();
        }
    }

    /** When what began then and ended without a word was over at the latest: in the last gap since, or by now. */
    long latestEnd(long sinceNanos, long nowNanos) {
        Gap last = gaps.peekLast();
        return last == null || last.toNanos() - sinceNanos <= 0 ? nowNanos : last.toNanos();
    }

    /** Looks at this subject from now on. */
    void focusOn(Optional<Subject> wanted) {
        if (!wanted.equals(Optional.ofNullable(focus))) {
            focus = wanted.orElse(null);
            ofFocus.clear();
            wanted.ifPresent(this::readAgain);
        }
    }

    private void readAgain(Subject subject) {
        ended.stream().filter(bar -> bar.isOf(subject)).forEach(this::addToFocus);
    }

    /** With those of its bars that last. */
    TimeLineSnapshot snapshot(
            Function<Subject, Stream<Bar>> lasting, long fromNanos, long nowNanos, ServerClock clock) {
        if (focus == null) {
            return TimeLineSnapshot.NONE;
        }

        return new TimeLineSnapshot(
                Optional.of(focus),
                Stream.concat(ofFocus.stream(), lasting.apply(focus)).toList(),
                List.copyOf(gaps),
                leftOut,
                fromNanos,
                nowNanos,
                clock.wallAt(nowNanos),
                clock.lastSet());
    }

    void clear() {
        ended.clear();
        ofFocus.clear();
        gaps.clear();
        leftOut = 0;
    }
}
