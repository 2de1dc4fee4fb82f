package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatuses;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.problem.Problem;

/** The result for one lock of a {@link ForceReleaseRequest}. */
public sealed interface ReleaseResult {
    /** The release was written to the audit file and passed to the client for sending. */
    record Attempted(ReleaseOutcome outcome) implements ReleaseResult {}

    /**
     * The release was not sent, because the server's read-only or production mark or the size limit forbids it, or
     * because the audit file cannot be written.
     */
    record Forbidden(Problem problem) implements ReleaseResult {}

    /** The release was not sent, because the server did not answer the preceding releases. */
    record Skipped() implements ReleaseResult {}

    /** Returns the status that the list of requests and the audit file show for this result. */
    default RequestStatus status() {
        return switch (this) {
            case Attempted(ReleaseOutcome outcome) -> RequestStatuses.release(outcome);
            case Forbidden(Problem problem) -> new RequestStatus.Refused(problem);
            case Skipped _ -> new RequestStatus.Refused(AppProblem.of("release.skipped"));
        };
    }
}
