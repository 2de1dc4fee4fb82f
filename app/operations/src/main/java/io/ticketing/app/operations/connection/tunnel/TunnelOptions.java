package io.ticketing.app.operations.connection.tunnel;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The program, time limits and clock of a tunnel, which tests replace.
 *
 * @param ssh the name or path of the SSH client
 * @param startTimeout how long a program may take to open its port, not counting the time that the user takes to answer
 * @param keepAliveSeconds the interval of the SSH client's probes. It gives up after three probes without a reply
 * @param backoffNanos the clock for the delay between restarts
 */
record TunnelOptions(String ssh, Duration startTimeout, int keepAliveSeconds, LongSupplier backoffNanos) {
    /** Three keep-alive intervals also limit each step of a login, so they leave time to approve one on a phone. */
    static final TunnelOptions DEFAULT = new TunnelOptions("ssh", Duration.ofSeconds(30), 10, System::nanoTime);

    /** Returns how long a program may wait after any output before the user gets to see that output. */
    Duration slowStart() {
        return startTimeout.dividedBy(6);
    }

    /** Returns the time limit that replaces {@link #startTimeout} while the user is shown instructions. */
    Duration loginTimeout() {
        return startTimeout.multipliedBy(4);
    }
}
