package io.ticketing.app.cli.locks;

import java.time.Duration;

/** Says from the remaining lease when a command that runs under a lock has to stop. */
sealed interface StopPlan {
    /** What is due. */
    enum Step {
        RUN,
        TERMINATE,
        KILL
    }

    Step stepAt(Duration remaining);

    /** Returns how long to wait before the next look at the lease and the processes, which is at most {@code usual}. */
    Duration pauseAt(Duration remaining, Duration usual);

    /** Lets the command outlast its lease. */
    record Never() implements StopPlan {
        @Override
        public Step stepAt(Duration remaining) {
            return Step.RUN;
        }

        @Override
        public Duration pauseAt(Duration remaining, Duration usual) {
            return usual;
        }
    }

    /** Asks the command to stop when {@code notice} is left of the lease, and kills it shortly before the end. */
    record Before(Duration notice) implements StopPlan {
        /** The time that is kept for the processes to die and for the release, on a machine that may be busy. */
        private static final Duration RESERVE = Duration.ofSeconds(1);

        /** Killed processes vanish one generation at a time, and the release should still arrive within the lease. */
        private static final Duration PAUSE_AFTER_KILL = Duration.ofMillis(20);

        private Duration reserve() {
            return shorter(RESERVE, notice.dividedBy(2));
        }

        @Override
        public Step stepAt(Duration remaining) {
            if (remaining.compareTo(notice) > 0) {
                return Step.RUN;
            }
            return remaining.compareTo(reserve()) > 0 ? Step.TERMINATE : Step.KILL;
        }

        @Override
        public Duration pauseAt(Duration remaining, Duration usual) {
            return shorter(
                    usual,
                    switch (stepAt(remaining)) {
                        case RUN -> remaining.minus(notice);
                        case TERMINATE -> remaining.minus(reserve());
                        case KILL -> remaining.isZero() ? usual : PAUSE_AFTER_KILL;
                    });
        }

        private static Duration shorter(Duration one, Duration other) {
            return one.compareTo(other) <= 0 ? one : other;
        }
    }
}
