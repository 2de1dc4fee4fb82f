package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The number of waiters over time. Times come from the local monotonic clock. This class is immutable. */
final class QueueDepth {
    static final QueueDepth NONE = new QueueDepth(List.of(), List.of());

    /** The changes in time order. At equal times, departures come before arrivals. */
    private final List<Step> steps = new ArrayList<>();

    private record Step(long atNanos, int change) {}

    /**
     * Computes the number of waiters over time from the waits among the timeline's bars.
     *
     * @param unseen the waiters that have no bar
     */
    QueueDepth(List<LockSpan> bars, List<WaiterGroup> unseen) {
        unseen.forEach(group -> steps.add(new Step(group.sinceNanos(), group.count())));
        for (LockSpan span : bars) {
            if (span.kind() == LockSpan.Kind.WAIT) {
                steps.add(new Step(span.fromNanos(), 1));
                if (span.outcome() != LockSpan.SpanOutcome.LASTS) {
                    steps.add(new Step(span.toNanos(), -1));
                }
            }
        }
        steps.sort(Comparator.comparingLong(Step::atNanos).thenComparingInt(Step::change));
    }

    int at(long nanos) {
        return steps.stream()
                .takeWhile(step -> step.atNanos() <= nanos)
                .mapToInt(Step::change)
                .sum();
    }

    /**
     * Divides the time range into equal parts and returns the maximum number of waiters in each, so that no short peak
     * is lost.
     */
    int[] peaks(Span span, int parts) {
        int[] peaks = new int[parts];
        int depth = 0;
        int next = 0;
        for (int part = 0; part < parts; part++) {
            long begin = span.at(part / (double) parts);
            long end = span.at((part + 1.0) / parts);
            peaks[part] = depth;
            while (next < steps.size() && steps.get(next).atNanos() < end) {
                Step step = steps.get(next++);
                depth += step.change();
                peaks[part] = step.atNanos() <= begin ? depth : Math.max(peaks[part], depth);
            }
        }
        return peaks;
    }
}
