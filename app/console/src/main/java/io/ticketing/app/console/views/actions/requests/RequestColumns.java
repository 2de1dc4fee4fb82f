package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;

/** The columns for exporting the operator's requests. */
public final class RequestColumns extends Columns<RequestEntry> {

    /** Creates the columns. */
    public RequestColumns() {
        field("started", (request, now) -> now.time(request.startedNanos()));
        field("ended", (request, now) -> request.isRunning() ? Cell.NOTHING : now.time(request.endedNanos()));
        field("request", request -> new Cell.Text(request.kind().name()));
        field("key", request -> new Cell.OfKey(request.key()));
        field("waitSeconds", request -> seconds(request, request.waitSeconds()));
        field("leaseSeconds", request -> seconds(request, request.leaseSeconds()));
        field("owner", request -> Cell.unsigned(request.owner()));
        field("fencingToken", request -> Cell.unsigned(request.listedToken()));
        field("outcome", request -> new Cell.Text(outcome(request.status())));
        field("reason", request -> Cell.text(request.reason()));
    }

    private static Cell seconds(RequestEntry request, int seconds) {
        return request.isAcquire() ? new Cell.Whole(seconds) : Cell.NOTHING;
    }

    private static String outcome(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Running _ -> "RUNNING";
            case RequestStatus.Granted _, RequestStatus.Unreceived _ -> "GRANTED";
            case RequestStatus.TimedOut _ -> "TIMED_OUT";
            case RequestStatus.Cancelled _ -> "CANCELLED";
            case RequestStatus.Busy _ -> "BUSY";
            case RequestStatus.Released _ -> "RELEASED";
            case RequestStatus.NotCurrent _ -> "NOT_CURRENT";
            case RequestStatus.NoLongerHeld _ -> "NO_LONGER_HELD";
            case RequestStatus.NotHeld _ -> "NOT_HELD";
            case RequestStatus.StillHeld _ -> "STILL_HELD";
            case RequestStatus.Refused _ -> "REFUSED";
            case RequestStatus.Unknown _ -> "UNKNOWN";
            case RequestStatus.Left _ -> "LEFT_BEFORE_THE_REPLY";
            case RequestStatus.Batch _ ->
                throw new IllegalArgumentException("A batch must be split into its releases for export.");
        };
    }
}
