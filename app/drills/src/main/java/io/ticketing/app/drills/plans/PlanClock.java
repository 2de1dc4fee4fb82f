package io.ticketing.app.drills.plans;

import java.time.Duration;

/** The time in which a plan is played. Tests replace it with virtual time. */
public interface PlanClock {
    PlanClock SYSTEM = new PlanClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    };

    long nanos();

    void sleep(Duration time) throws InterruptedException;
}
