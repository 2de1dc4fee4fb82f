package io.ticketing.app.ui.requests;

import io.ticketing.app.names.Names;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.RequestStatus.After;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;

/** What became of a request, in words. */
public final class RequestStatusWords {
    private final Texts texts = Texts.beside(RequestStatusWords.class);

    private final Names names;

    /** Which call holders by these names. */
    public RequestStatusWords(Names names) {
        this.names = names;
    }

    /** A sentence without its full stop. */
    public String of(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Running _ -> texts.text("status.running");
            case RequestStatus.Granted granted ->
                texts.text(
                        granted.held() ? "status.granted" : "status.granted.gone",
                        Formats.unsigned(granted.fencingToken()));
            case RequestStatus.TimedOut _ -> texts.text("status.timedout");
            case RequestStatus.Busy _ -> texts.text("status.busy");
            case RequestStatus.Released released -> after("status.released", released.after());
            case RequestStatus.NotCurrent notCurrent -> after("status.notcurrent", notCurrent.now());
            case RequestStatus.NoLongerHeld gone -> after("status.nolonger", gone.now());
            case RequestStatus.NotHeld _ -> texts.text("status.notheld");
            case RequestStatus.StillHeld _ -> texts.text("status.stillheld");
            case RequestStatus.Left _ -> texts.text("status.left");
            case RequestStatus.Refused refused -> texts.text("status.refused", refused.problem());
            case RequestStatus.Unknown unknown -> texts.text("status.unknown", unknown.problem());
        };
    }

    private String after(String name, After after) {
        return switch (after) {
            case After.NotYetKnown _ -> texts.text(name + ".unknown");
            case After.Nobody _ -> texts.text(name + ".nobody");
            case After.HeldBy by ->
                texts.text(
                        name + ".held",
                        names.client(by.address()),
                        Formats.shortOwner(by.owner()),
                        Formats.unsigned(by.fencingToken()));
        };
    }

    /** The style class of how it ended. */
    public String styleOf(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Granted _, RequestStatus.Released _ -> "status-good";
            case RequestStatus.Unknown _, RequestStatus.NoLongerHeld _, RequestStatus.Left _ -> "status-unknown";
            case RequestStatus.Running _ -> "muted";
            case RequestStatus.TimedOut _,
                    RequestStatus.Busy _,
                    RequestStatus.NotCurrent _,
                    RequestStatus.Refused _,
                    RequestStatus.NotHeld _,
                    RequestStatus.StillHeld _ -> "status-bad";
        };
    }
}
