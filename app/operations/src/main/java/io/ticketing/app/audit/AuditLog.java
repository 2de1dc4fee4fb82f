package io.ticketing.app.audit;

import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;

/** Where the audit trail is written. */
@FunctionalInterface
public interface AuditLog {
    /** Adds a line that is safe on the disk when this returns; empty, or why it could not be written. */
    Optional<Problem> append(AuditLine line);

    /** Adds several lines in the same way. After a problem, some of them may have been written. */
    default Optional<Problem> appendAll(List<AuditLine> lines) {
        for (AuditLine line : lines) {
            Optional<Problem> problem = append(line);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }
}
