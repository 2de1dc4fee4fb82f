package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.proto.JournalDepth;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Tells how far the journal helps one start of a monitor's analysis. Times are from the local monotonic clock. This class is
 * not thread-safe.
 */
final class Resumption {
    /** Pages must not depend on a journal that does not answer. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The analysis takes up an earlier monitor's findings if they are at most a minute old. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(50);

    /** No new harm is found without the history, so one that takes this long must show as blindness. */
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final boolean isBuiltIn;
    private OptionalLong liveNanos = OptionalLong.empty();
    private OptionalLong heardNanos = OptionalLong.empty();
    private boolean isJournalRead;

    Resumption(boolean isBuiltIn) {
        this.isBuiltIn = isBuiltIn;
    }

    void follow(ConsoleState state, long nowNanos) {
        if (!isJournalRead && state.link().isLive()) {
            liveNanos = OptionalLong.of(liveNanos.orElse(nowNanos));
            isJournalRead = state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT)
                    || nowNanos - liveNanos.getAsLong() >= PATIENCE_NANOS;
            if (isJournalRead
                    && StoredDiagnosis.of(state.journal())
                            .filter(last -> mayStandIn(last, nowNanos))
                            .isPresent()) {
                heardNanos = OptionalLong.of(nowNanos);
            }
        }
    }

    /** The built-in monitor may lack what an operator's has paged for, and those alerts would end until the history is read. */
    private boolean mayStandIn(StoredDiagnosis last, long nowNanos) {
        return last.entry().getWhole()
                && (isBuiltIn || !last.entry().getBuiltIn())
                && nowNanos - last.atNanos() <= RECENT_NANOS;
    }

    /** Returns whether the open incidents of the journal have arrived, or are no longer waited for. */
    boolean isJournalRead() {
        return isJournalRead;
    }

    /** Returns whether the journal can stand in for the history. */
    boolean standsInAt(long nowNanos) {
        return heardNanos.stream().anyMatch(nanos -> nowNanos - nanos < LONGEST_NANOS);
    }
}
