package io.ticketing.app.audit;

import io.ticketing.problem.Problem;
import java.util.Optional;

/** Where the audit trail is written. */
@FunctionalInterface
public interface AuditLog {
    /** Adds a line that is safe on the disk when this returns; empty, or why it could not be written. */
    Optional<Problem> append(AuditLine line);
}
