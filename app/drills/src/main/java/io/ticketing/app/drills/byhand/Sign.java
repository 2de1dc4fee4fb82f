package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.Fault;
import java.util.stream.Stream;

/** What the console can see of a fault that it has not caused, and the fault with which a plan repeats that. */
enum Sign {
    /** The node has come back as a new process, or its connection has ended and it is not back yet. */
    DOWN(Fault.SIGKILL),
    /** The node has gone down just after it stopped leading, as it does when it is asked to end. */
    SHUT_DOWN(Fault.SIGTERM),
    SILENT(Fault.PAUSE),
    CUT_OFF(Fault.CUT_PEERS),
    BROKEN_LINK(Fault.CUT_LINK),
    /** The leader has changed, although nothing was wrong with the old one. */
    STEPPED_DOWN(Fault.TRANSFER);

    private final Fault fault;

    Sign(Fault fault) {
        this.fault = fault;
    }

    Fault fault() {
        return fault;
    }

    static Sign of(Fault fault) {
        return Stream.of(values())
                .filter(sign -> sign.fault == fault)
                .findFirst()
                .orElseThrow();
    }
}
