package io.ticketing.server.journal;

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyMap;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.loop.LockWatcher;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Writes a node's minutes, and notes when it becomes the leader. Use it only on the lock table's thread. */
final class NodeRecorder implements LockWatcher {
    private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** The wall clock has been set if it moves this much more or less than the monotonic clock. */
    private static final long JUMP_MILLIS = 2_000;

    /** After a longer pause the process was suspended, or its lock table's thread hung, so it served nobody. */
    private static final long PAUSE_MILLIS = MINUTE_MILLIS;

    private static final int SHARDS_PER_SAMPLE = 64;
    private static final int KEYS_PER_SAMPLE = 128;

    private final LockSource table;
    private final Supplier<NodeFigures.Builder> raftState;
    private final int slot;
    private final Clocks clocks;
    private final OwnEntries entries;
    private MinuteEntry.Builder minute = MinuteEntry.newBuilder();
    private long grants;
    private long sampledNanos;
    private long sampledMillis;
    private boolean wasServing;
    private int shard;
    private long ledTerm = -1;

    NodeRecorder(
            LockSource table, Supplier<NodeFigures.Builder> raftState, int slot, Clocks clocks, OwnEntries entries) {
        this.table = table;
        this.raftState = raftState;
        this.slot = slot;
        this.clocks = clocks;
        this.entries = entries;
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        switch (effect) {
            case Effect.Granted granted -> {
                grants++;
                waited(granted.waitedNanos());
            }
            case Effect.TimedOut timedOut -> {
                minute.setTimeouts(minute.getTimeouts() + 1);
                waited(timedOut.waitedNanos());
            }
            case Effect.Busy _ -> minute.setBusy(minute.getBusy() + 1);
            case Effect.Expired _ -> minute.setExpiries(minute.getExpiries() + 1);
            case Effect.WaiterDropped dropped -> waited(dropped.waitedNanos());
            case Effect.Queued _,
                    Effect.Released _,
                    Effect.NotCurrent _,
                    Effect.OtherKeySet _,
                    Effect.Lapsed _,
                    Effect.GrantReturned _ -> {}
        }
    }

    private void waited(long nanos) {
        if (nanos > minute.getLongestWaitNanos()) {
            minute.setLongestWaitNanos(nanos);
        }
    }

    /** Reads the node's role and figures, and writes the minute if it has ended. */
    void sample() {
        NodeFigures.Builder node = raftState.get();
        boolean leads = node.getRole() == Role.ROLE_LEADER;
        if (leads && (!wasServing || node.getTerm() != ledTerm)) {
            ledTerm = node.getTerm();
            entries.change(NodeChange.NODE_CHANGE_LEADS, slot, ledTerm);
        }
        advance(leads || node.getRole() == Role.ROLE_SINGLE);
    }

    /** Writes the unfinished minute. */
    void stop() {
        advance(false);
    }

    private void advance(boolean serves) {
        long nowNanos = table.nowNanos();
        long nowMillis = clocks.wall().millis();
        long passedMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - sampledNanos);
        boolean isUnbroken =
                passedMillis <= PAUSE_MILLIS && Math.abs(nowMillis - sampledMillis - passedMillis) <= JUMP_MILLIS;
        if (!wasServing) {
            minute.setStartMillis(startOfMinute(nowMillis));
        } else if (isUnbroken) {
            servedUntil(nowMillis);
        } else {
            finishMinute(nowMillis);
        }
        if (serves) {
            LockState state = table.state();
            minute.setWaiters(Math.max(minute.getWaiters(), state.waiterCount()))
                    .setHeld(Math.max(minute.getHeld(), state.grantedKeyCount() - state.lapsedCount()));
            sampleWaits(state, nowNanos);
        } else {
            finishMinute(nowMillis);
        }
        wasServing = serves;
        sampledNanos = nowNanos;
        sampledMillis = nowMillis;
    }

    /** Looks at some of the queues, so that a long wait shows while it lasts and not only when it ends. */
    private void sampleWaits(LockState state, long nowNanos) {
        int keysLeft = state.waiterCount() == 0 ? 0 : KEYS_PER_SAMPLE;
        for (int shards = 0; shards < SHARDS_PER_SAMPLE && keysLeft > 0; shards++) {
            shard = (shard + 1) % KeyMap.SHARDS;
            List<Key> keys = state.contendedKeys(shard);
            for (Key key : keys.subList(0, Math.min(keys.size(), keysLeft))) {
                state.view(key)
                        .filter(view -> view.waiters() > 0)
                        .ifPresent(view -> waited(nowNanos - view.oldestWaiterSinceNanos()));
            }
            keysLeft -= keys.size();
        }
    }

    private void servedUntil(long nowMillis) {
        long fromMillis = sampledMillis;
        while (nowMillis >= minute.getStartMillis() + MINUTE_MILLIS) {
            long endMillis = minute.getStartMillis() + MINUTE_MILLIS;
            served(endMillis - fromMillis);
            finishMinute(endMillis);
            fromMillis = endMillis;
        }
        served(nowMillis - fromMillis);
    }

    private void served(long millis) {
        long nanos = minute.getServedNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        minute.setServedNanos(Math.clamp(nanos, 0, TimeUnit.MINUTES.toNanos(1)));
    }

    private void finishMinute(long atMillis) {
        if (minute.getServedNanos() > 0 || grants > 0) {
            entries.add(JournalEntry.newBuilder().setWrittenMillis(atMillis).setMinute(minute.setGrants(grants)));
        }
        grants = 0;
        minute = MinuteEntry.newBuilder().setStartMillis(startOfMinute(atMillis));
    }

    private static long startOfMinute(long millis) {
        return millis - Math.floorMod(millis, MINUTE_MILLIS);
    }
}
