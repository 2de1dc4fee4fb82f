package io.ticketing.app.intent;

import io.ticketing.app.audit.AuditTrail;
import java.time.InstantSource;
import java.util.Optional;

/** Trails of tests. */
final class AuditTrails {
    private AuditTrails() {}

    /** One that nothing is kept of. */
    static AuditTrail inMemory() {
        return new AuditTrail(_ -> Optional.empty(), InstantSource.system(), "operator", "run", _ -> {});
    }
}
