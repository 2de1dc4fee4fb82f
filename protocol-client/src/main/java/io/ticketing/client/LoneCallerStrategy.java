package io.ticketing.client;

import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import io.ticketing.net.BriefPolling;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets the event loop {@linkplain BriefPolling poll briefly} while it serves one request at a time: once for the reply,
 * and once for the next request. An idle loop and a loop with several open requests go to sleep at once. Use it only on
 * the client's event loop.
 */
final class LoneCallerStrategy implements SelectStrategy {
    private final BriefPolling replies;
    private final BriefPolling requests;
    private BooleanSupplier hasNewTasks = () -> false;
    private int openRequests;
    private long loneRequestsInARow;
    private int readyChannels;
    private boolean mayPoll;

    LoneCallerStrategy(LongSupplier nanoTime) {
        replies = new BriefPolling(nanoTime);
        requests = new BriefPolling(nanoTime);
    }

    /** Connects this strategy to its loop's task queue. Call it before the loop gets its first task. */
    void watchTasks(BooleanSupplier isNotEmpty) {
        hasNewTasks = isNotEmpty;
    }

    /** Counts a request as open until the loop completes its outcome. */
    void track(CompletableFuture<?> outcome) {
        loneRequestsInARow = ++openRequests == 1 ? loneRequestsInARow + 1 : 0;
        mayPoll = hasLoneCaller();
        var unused = outcome.thenRun(() -> {
            openRequests--;
            mayPoll = hasLoneCaller();
        });
    }

    /** One lone request proves nothing, because it may be the first of a burst. */
    private boolean hasLoneCaller() {
        return loneRequestsInARow > 1;
    }

    /**
     * Like Netty's own strategy, this returns either {@code SELECT} or the result of the selection that it has just made.
     * Netty looks at its tasks again before it sleeps, so it does not matter that a selection can consume a wake-up.
     */
    @Override
    public int calculateStrategy(IntSupplier selectNow, boolean hasTasks) throws Exception {
        if (hasTasks) {
            return selectNow.get();
        }
        if (!mayPoll) {
            return SELECT;
        }
        mayPoll = false;
        if (openRequests == 0) {
            return requests.poll(hasNewTasks::getAsBoolean) ? selectNow.get() : SELECT;
        }
        return replies.poll(() -> select(selectNow) || hasNewTasks.getAsBoolean()) ? readyChannels : SELECT;
    }

    /** Keeps the count for Netty, because a second selection would not count the same channels again. */
    private boolean select(IntSupplier selectNow) throws Exception {
        readyChannels = selectNow.get();
        return readyChannels > 0;
    }
}
