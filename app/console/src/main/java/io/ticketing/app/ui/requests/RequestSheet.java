package io.ticketing.app.ui.requests;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.RequestStatus;
import java.util.List;

/** The operator's requests as a table to be exported. */
final class RequestSheet {
    private RequestSheet() {}

    static Sheet<RequestEntry> of(List<RequestEntry> requests, Instants now) {
        return new Columns<RequestEntry>()
                .with("started", request -> now.time(request.startedNanos()))
                .with("ended", request -> request.isRunning() ? Cell.NOTHING : now.time(request.endedNanos()))
                .with("request", request -> new Cell.Text(request.kind().name()))
                .with("key", request -> new Cell.Text(request.key().text()))
                .with("waitSeconds", request -> seconds(request, request.waitSeconds()))
                .with("leaseSeconds", request -> seconds(request, request.leaseSeconds()))
                .with("owner", request -> Cell.unsigned(request.owner()))
                .with("fencingToken", request -> Cell.unsigned(request.fencingToken()))
                .with("outcome", request -> new Cell.Text(outcome(request.fate())))
                .with("reason", request -> Cell.text(request.reason()))
                .over(requests);
    }

    private static Cell seconds(RequestEntry request, int seconds) {
        return request.isAcquire() ? new Cell.Whole(seconds) : Cell.NOTHING;
    }

    private static String outcome(RequestStatus fate) {
        return switch (fate) {
            case RequestStatus.Running _ -> "RUNNING";
            case RequestStatus.Granted _ -> "GRANTED";
            case RequestStatus.TimedOut _ -> "TIMED_OUT";
            case RequestStatus.Busy _ -> "BUSY";
            case RequestStatus.Released _ -> "RELEASED";
            case RequestStatus.NotCurrent _ -> "NOT_CURRENT";
            case RequestStatus.NoLongerHeld _ -> "NO_LONGER_HELD";
            case RequestStatus.NotHeld _ -> "NOT_HELD";
            case RequestStatus.StillHeld _ -> "STILL_HELD";
            case RequestStatus.Refused _ -> "REFUSED";
            case RequestStatus.Unknown _ -> "UNKNOWN";
            case RequestStatus.Left _ -> "LEFT_BEFORE_THE_REPLY";
        };
    }
}
