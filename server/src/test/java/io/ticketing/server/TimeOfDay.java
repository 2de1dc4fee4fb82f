package io.ticketing.server;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Calendar;
import java.util.Date;

/**
 * Finds code that reads the time of day. That clock can be set and differs between machines, so no decision may depend
 * on it. Leases and timeouts must use monotonic clocks.
 */
final class TimeOfDay {
    /** Matches any access that reads the time of day. */
    static final DescribedPredicate<JavaAccess<?>> IS_READ =
            describe("read the time of day", access -> isReading(access.getTarget()));

    private TimeOfDay() {}

    private static boolean isReading(AccessTarget target) {
        return (target.getOwner().isEquivalentTo(System.class)
                        && target.getName().equals("currentTimeMillis"))
                || (target.getOwner().getPackageName().equals("java.time")
                        && target.getName().equals("now"))
                || target.getOwner().isEquivalentTo(Clock.class)
                || target.getOwner().isEquivalentTo(InstantSource.class)
                || target.getOwner().isEquivalentTo(Date.class)
                || target.getOwner().isEquivalentTo(Calendar.class);
    }
}
