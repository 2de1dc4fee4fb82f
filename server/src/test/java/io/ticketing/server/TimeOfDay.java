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
 * Ways to read the time of day. It jumps when somebody sets it and differs from machine to machine, so nothing may be decided by
 * it; leases and time-outs are counted by clocks that only run on.
 */
final class TimeOfDay {
    /** Reads it. */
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
