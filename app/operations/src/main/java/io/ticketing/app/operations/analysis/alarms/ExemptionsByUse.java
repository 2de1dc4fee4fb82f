package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.attribution.Demand;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Takes the exemptions from the declared or inferred use of each key, as it is known at the time of the call. */
final class ExemptionsByUse implements Exemptions {
    private final Supplier<PatternTracker> patterns;

    ExemptionsByUse(Supplier<PatternTracker> patterns) {
        this.patterns = patterns;
    }

    /** A crowd casts doubt on an inferred leader, but not on a declared one. */
    @Override
    public boolean areStandbys(Key key, int waiters) {
        return patterns.get().useOf(key).equals(Optional.of(KeyUse.LEADER))
                && (waiters <= Demand.FEW || declared(key).use().isPresent());
    }

    @Override
    public long declaredHoldNanos(Key key) {
        return declared(key).longestHold().map(Duration::toNanos).orElse(0L);
    }

    @Override
    public boolean isMeantToExpire(ReportedEvent expiry) {
        Usage usage = usageOf(expiry);
        return declared(expiry.keys().getFirst())
                .use()
                .or(usage::use)
                .map(use -> switch (use) {
                    case MARKER, LEADER -> true;
                    case JOB -> usage.isSeldomReleased();
                    case MUTEX -> false;
                })
                .orElse(false);
    }

    @Override
    public Object groupOf(ReportedEvent expiry) {
        return List.of(usageOf(expiry), declared(expiry.keys().getFirst()));
    }

    /** An expiry does not name its lease, and the server may report it some seconds late. */
    private Usage usageOf(ReportedEvent expiry) {
        return patterns.get()
                .of(expiry.keys().getFirst())
                .usage()
                .withLeaseUpTo(TimeUnit.MILLISECONDS.toNanos(expiry.heldMillis()));
    }

    private Expectation declared(Key key) {
        return patterns.get().declared().of(key);
    }
}
