package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ReleaseOutcome;

/** Converts the client library's outcomes to {@link RequestStatus}. */
public final class RequestStatuses {
    private RequestStatuses() {}

    public static RequestStatus acquire(AcquireOutcome outcome) {
        return switch (outcome) {
            case AcquireOutcome.Granted granted -> new RequestStatus.Granted(granted.fencingToken(), true);
            case AcquireOutcome.TimedOut _ -> new RequestStatus.TimedOut();
            case AcquireOutcome.Busy _ -> new RequestStatus.Busy();
            case AcquireOutcome.Moved moved -> moved(moved.leader().toString());
            case AcquireOutcome.Refused refused ->
                new RequestStatus.Refused(refused.refusal().problem());
            case AcquireOutcome.Unknown unknown -> new RequestStatus.Unknown(unknown.problem());
        };
    }

    public static RequestStatus release(ReleaseOutcome outcome) {
        return switch (outcome) {
            case ReleaseOutcome.Released _ -> new RequestStatus.Released(new NextHolder.NotYetKnown());
            case ReleaseOutcome.NotCurrent _ -> new RequestStatus.NotCurrent(new NextHolder.NotYetKnown());
            case ReleaseOutcome.OtherKeySet _ -> new RequestStatus.Refused(AppProblem.of("release.set"));
            case ReleaseOutcome.Moved moved -> moved(moved.leader().toString());
            case ReleaseOutcome.Refused refused ->
                new RequestStatus.Refused(refused.refusal().problem());
            case ReleaseOutcome.Unknown unknown -> new RequestStatus.Unknown(unknown.problem());
        };
    }

    private static RequestStatus moved(String leader) {
        return new RequestStatus.Refused(AppProblem.of("leader.elsewhere", leader));
    }
}
