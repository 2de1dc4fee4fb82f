package io.ticketing.app.ui.requests;

import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.RequestStatus.After;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;

/** What became of a request, in words. */
public final class RequestStatusWords {
    private final Texts texts = Texts.beside(RequestStatusWords.class);

    /** A sentence without its full stop. */
    public String of(RequestStatus fate) {
        return switch (fate) {
            case RequestStatus.Running _ -> texts.text("fate.running");
            case RequestStatus.Granted granted ->
                texts.text(
                        granted.held() ? "fate.granted" : "fate.granted.gone",
                        Formats.unsigned(granted.fencingToken()));
            case RequestStatus.TimedOut _ -> texts.text("fate.timedout");
            case RequestStatus.Busy _ -> texts.text("fate.busy");
            case RequestStatus.Released released -> after("fate.released", released.after());
            case RequestStatus.NotCurrent notCurrent -> after("fate.notcurrent", notCurrent.now());
            case RequestStatus.NoLongerHeld gone -> after("fate.nolonger", gone.now());
            case RequestStatus.NotHeld _ -> texts.text("fate.notheld");
            case RequestStatus.StillHeld _ -> texts.text("fate.stillheld");
            case RequestStatus.Left _ -> texts.text("fate.left");
            case RequestStatus.Refused refused -> texts.text("fate.refused", refused.problem());
            case RequestStatus.Unknown unknown -> texts.text("fate.unknown", unknown.problem());
        };
    }

    private String after(String name, After after) {
        return switch (after) {
            case After.NotYetKnown _ -> texts.text(name + ".unknown");
            case After.Nobody _ -> texts.text(name + ".nobody");
            case After.HeldBy by ->
                texts.text(
                        name + ".held",
                        by.address(),
                        Formats.shortOwner(by.owner()),
                        Formats.unsigned(by.fencingToken()));
        };
    }

    /** The style class of how it ended. */
    public String styleOf(RequestStatus fate) {
        return switch (fate) {
            case RequestStatus.Granted _, RequestStatus.Released _ -> "fate-good";
            case RequestStatus.Unknown _, RequestStatus.NoLongerHeld _, RequestStatus.Left _ -> "fate-unknown";
            case RequestStatus.Running _ -> "muted";
            case RequestStatus.TimedOut _,
                    RequestStatus.Busy _,
                    RequestStatus.NotCurrent _,
                    RequestStatus.Refused _,
                    RequestStatus.NotHeld _,
                    RequestStatus.StillHeld _ -> "fate-bad";
        };
    }
}
