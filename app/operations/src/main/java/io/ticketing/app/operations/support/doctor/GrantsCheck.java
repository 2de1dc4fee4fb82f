package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.state.Grace;
import io.ticketing.observer.proto.NodeFigures;
import java.time.Duration;

/** Reports the {@linkplain Grace wait after a crash}. The test requests do not show it, because releases are still answered. */
final class GrantsCheck {
    private GrantsCheck() {}

    static void check(NodeFigures figures, DoctorResultBuilder results) {
        if (figures.getGraceMillis() > 0) {
            Duration left = Duration.ofSeconds(Math.ceilDiv(figures.getGraceMillis(), 1_000));
            results.failed("grants", Grace.notice(left), Grace.advice());
        }
    }
}
