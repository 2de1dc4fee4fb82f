package io.ticketing.server.loop;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Effect;

/**
 * How often each row of the matrix was carried out. A4 counts once, when the request is queued: the grant or time-out
 * that ends its wait is the same row. Used on the loop only.
 */
public final class RowCounts implements LockWatcher {
    private final EnumCounts<MatrixRow> counts = new EnumCounts<>(MatrixRow.class);

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        int times =
                switch (effect) {
                    case Effect.Reply reply -> reply.row() == MatrixRow.A4 ? 0 : 1;
                    case Effect.Queued _, Effect.Expired _, Effect.WaiterDropped _, Effect.GrantReturned _ -> 1;
                    case Effect.Lapsed _ -> 0;
                };
        counts.add(effect.row(), times);
    }

    /** Since the start. */
    public long of(MatrixRow row) {
        return counts.of(row);
    }
}
