package io.ticketing.server.wire04;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.NotServed;
import io.ticketing.wire.v04.reply.Busy;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.reply.Indeterminate;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.reply.NotCurrent;
import io.ticketing.wire.v04.reply.Released;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.reply.SetGranted;
import io.ticketing.wire.v04.reply.SetReleased;
import io.ticketing.wire.v04.reply.TimedOut;

/**
 * Converts the lock table's outcomes to replies of wire protocol 0.4. Replies carry the request id, and requests for
 * several keys have their own reply types.
 */
final class Replies04 {
    private Replies04() {}

    static Reply of(Effect.Reply effect) {
        long requestId = effect.requester().correlation();
        boolean isSingle = effect.keys().isSingle();
        return switch (effect) {
            case Effect.Granted granted ->
                isSingle
                        ? new Granted(requestId, granted.fencingToken())
                        : new SetGranted(requestId, granted.fencingToken());
            case Effect.TimedOut _ -> new TimedOut(requestId);
            case Effect.Busy _ -> new Busy(requestId);
            case Effect.Released _ -> isSingle ? new Released(requestId) : new SetReleased(requestId);
            case Effect.NotCurrent _ -> new NotCurrent(requestId);
            case Effect.OtherKeySet _ -> new ErrorReply(requestId, ErrorCode.GROUP_MISMATCH);
        };
    }

    static Reply of(Requester requester, NotServed why) {
        long requestId = requester.correlation();
        return switch (why) {
            case NotServed.Moved moved -> new Moved(requestId, moved.leaderSlot());
            case NotServed.NoLeader _ -> new ErrorReply(requestId, ErrorCode.NO_LEADER);
            case NotServed.Stopping _ -> new ErrorReply(requestId, ErrorCode.NOT_ACTIVE);
            case NotServed.Indeterminate _ -> new Indeterminate(requestId);
        };
    }
}
