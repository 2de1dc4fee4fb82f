package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.NodeReply;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;

/** The columns for exporting the operator's requests. */
public final class RequestColumns extends Columns<RequestEntry> {

    /** Creates the columns. Their sentences name clients as {@code names} does. */
    public RequestColumns(NameLookup names) {
        RequestStatusFormatter statuses = new RequestStatusFormatter(names);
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
        field(
                "node",
                request -> Cell.text(request.lastAttempt().map(Attempt::node).orElse("")));
        field(
                "answer",
                request -> Cell.text(
                        request.lastAttempt().map(last -> answer(request, last)).orElse("")));
        field("detail", request -> Cell.text(detail(request, statuses)));
    }

    /** Returns an empty string while the node may still answer. */
    private static String answer(RequestEntry request, Attempt last) {
        return last.reply()
                .map(reply -> wordFor(reply.kind()))
                .orElse(request.isRunning() && last.isOpen() ? "" : "NO_REPLY");
    }

    /** Scripts rely on these words, so they must not follow the names of the constants. */
    private static String wordFor(NodeReply.Kind reply) {
        return switch (reply) {
            case GRANTED -> "GRANTED";
            case TIMED_OUT -> "TIMED_OUT";
            case BUSY -> "BUSY";
            case RELEASED -> "RELEASED";
            case NOT_CURRENT -> "NOT_CURRENT";
            case REDIRECTED -> "REDIRECTED";
            case NO_LEADER -> "NO_LEADER";
            case NOT_ACTIVE -> "NOT_ACTIVE";
            case UNDECIDED -> "UNDECIDED";
            case ERROR -> "ERROR";
        };
    }

    /** Returns the reason for the outcome. The last answer is the reason only if it has decided the request. */
    private static String detail(RequestEntry request, RequestStatusFormatter statuses) {
        if (request.isRunning()) {
            return "";
        }
        if (request.status() instanceof RequestStatus.Refused refused) {
            return Texts.localized(refused.problem());
        }
        return request.lastAttempt()
                .flatMap(last -> last.reply()
                        .filter(reply -> wordFor(reply.kind()).equals(outcome(request.status())))
                        .map(reply -> Texts.localized(reply.sentence(last.node()))))
                .orElseGet(() -> statuses.asSentence(request.status()));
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
