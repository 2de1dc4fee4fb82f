package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A key whose holders take turns while its queue never empties. Instances are immutable.
 *
 * @param turns the sums of the key's ledger since {@code sinceNanos}, which is from the local monotonic clock
 */
public record Convoy(long sinceNanos, Tally turns) {

    private static final int MIN_TURNS = 2;

    /** Holders take turns as long as the present one has held the key at most this many times as long as the mean. */
    private static final int LONG_TURN = 5;

    private static final long SHORT_TURN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Returns the convoy at a key that has a queue, without the time before {@code notBeforeNanos}. */
    public static Optional<Convoy> at(Key key, long notBeforeNanos, Account account, long nowNanos) {
        long heldNanos = account.chargedHoldOf(key)
                .map(hold -> hold.workedNanos(nowNanos))
                .orElse(0L);
        return account.keys()
                .of(key)
                .filter(_ -> !account.isWaitingNormal(key))
                .map(own -> {
                    long sinceNanos = Math.max(notBeforeNanos, own.contendedSinceNanos());
                    return new Convoy(sinceNanos, own.ledger().since(sinceNanos, nowNanos));
                })
                .filter(convoy -> convoy.turns.get(Item.HANDOVERS) >= MIN_TURNS
                        && heldNanos <= Math.max(SHORT_TURN_NANOS, LONG_TURN * convoy.turns.meanHoldNanos()));
    }
}
