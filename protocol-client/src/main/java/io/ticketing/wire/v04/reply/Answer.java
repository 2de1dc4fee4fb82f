package io.ticketing.wire.v04.reply;

/** A reply to one request. Each request gets exactly one answer. See {@code docs/wire.md}. */
public sealed interface Answer extends Reply
        permits Granted,
                SetGranted,
                Released,
                SetReleased,
                NotCurrent,
                TimedOut,
                Busy,
                Indeterminate,
                Moved,
                ErrorReply {
    /** Returns the id from the request, which is unsigned and never 0. */
    long requestId();
}
