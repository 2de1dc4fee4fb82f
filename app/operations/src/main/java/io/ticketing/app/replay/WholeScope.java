package io.ticketing.app.replay;

import io.ticketing.app.diagnosis.Scope;
import io.ticketing.app.insight.series.TimeWindow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Adds up the scopes of a diagnosis, each of which reaches back an hour at most, to the scope of a whole recording. One thread. */
final class WholeScope {
    private @Nullable Scope first;
    private @Nullable Scope last;
    private long unobservedNanos;

    /** Takes the scope after a step. */
    void see(Scope next) {
        if (last != null && first != null) {
            // The sum falls when a gap leaves the hour, and rises when a new gap ends.
            unobservedNanos += Math.max(0, next.unobservedNanos() - last.unobservedNanos());
        } else if (next.sight() == Scope.Sight.LIVE) {
            first = next;
            unobservedNanos = next.unobservedNanos();
        }
        last = next;
    }

    /** Returns the scope from the first moment at which the server was seen. At least one scope must have been taken. */
    Scope whole() {
        Scope end = Objects.requireNonNull(last);
        if (first == null || end.heardNanos() - first.fromNanos() < TimeWindow.HOUR.nanos()) {
            return end;
        }
        return new Scope(
                end.sight(),
                first.fromNanos(),
                end.heardNanos(),
                unobservedNanos,
                end.events(),
                false,
                first.startedNanos());
    }
}
