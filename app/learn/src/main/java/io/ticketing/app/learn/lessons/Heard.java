package io.ticketing.app.learn.lessons;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Content;

/** The kind of reply that a client has received to its latest request. */
public enum Heard {
    NOTHING,
    GRANTED,
    TIMED_OUT,
    BUSY,
    RELEASED,
    NOT_CURRENT,
    MOVED,
    NO_LEADER,
    INDETERMINATE,
    ACCEPTED,
    REJECTED;

    public static Heard by(ClientState client) {
        return client.lastReply().map(Heard::of).orElse(NOTHING);
    }

    private static Heard of(Content reply) {
        return switch (reply) {
            case Content.Granted _ -> GRANTED;
            case Content.Moved _ -> MOVED;
            case Content.Value _ -> ACCEPTED;
            case Content.Rejected _ -> REJECTED;
            case Content.Plain plain -> ofPlain(plain);
            case Content.Acquire _, Content.Release _, Content.Read _, Content.Write _ -> NOTHING;
        };
    }

    private static Heard ofPlain(Content.Plain reply) {
        return switch (reply) {
            case TIMED_OUT_AT_ONCE, TIMED_OUT -> TIMED_OUT;
            case BUSY -> BUSY;
            case RELEASED -> RELEASED;
            case NOT_CURRENT -> NOT_CURRENT;
            case NO_LEADER -> NO_LEADER;
            case INDETERMINATE -> INDETERMINATE;
            case ACCEPTED -> ACCEPTED;
            case APPEND, APPENDED, REQUEST_VOTE, VOTE -> NOTHING;
        };
    }
}
