package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.audit.AuditTrail;
import java.time.InstantSource;
import java.util.Optional;

/** Creates audit trails for tests. */
final class AuditTrails {
    private AuditTrails() {}

    /** Returns a trail that discards its lines. */
    static AuditTrail inMemory() {
        return new AuditTrail(_ -> Optional.empty(), InstantSource.system(), "operator", "run", _ -> {});
    }
}
