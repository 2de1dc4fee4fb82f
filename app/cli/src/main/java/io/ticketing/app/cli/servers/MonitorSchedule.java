package io.ticketing.app.cli.servers;

import io.ticketing.observer.proto.Judge;
import io.ticketing.server.observer.MonitorSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Decides when one server starts and ends its built-in monitor, so that its service has one at work. Times are from the
 * monotonic clock. This class is not thread-safe.
 */
final class MonitorSchedule {
    /** A monitor that watched before the server's start connects again within 3.2 s. */
    static final long START_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** An operator's monitor that restarts should find the journal as it has left it. */
    static final long OPERATOR_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** A monitor usually has its seats this long after its start, and the next node then starts none. */
    static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** Two monitors that have split the nodes between them settle that sooner. */
    static final long RIVAL_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** A silent monitor usually just lacks processor time, and a new one would need more of that. */
    static final long HUNG_NANOS = TimeUnit.MINUTES.toNanos(10);

    static final long HIDDEN_LEADER_NANOS = TimeUnit.HOURS.toNanos(1);
    static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The server's first turn begins no earlier than this. */
    private long freeNanos;

    private long seatedNanos;
    private long endedNanos;
    private long pauseNanos;
    private OptionalInt hiddenLeader = OptionalInt.empty();

    MonitorSchedule(long nowNanos) {
        freeNanos = nowNanos + START_NANOS;
        endedNanos = nowNanos;
    }

    /** Returns whether to start a monitor now. Call it twice a second while none runs. */
    boolean shouldStart(Optional<Judge> judge, MonitorSite.Place place, long nowNanos) {
        noteSeat(judge, nowNanos);
        seatedNanos = nowNanos;
        boolean isInVain = place.leader() >= 0
                && place.leader() != place.slot()
                && hiddenLeader.equals(OptionalInt.of(place.leader()))
                && nowNanos - endedNanos < HIDDEN_LEADER_NANOS;
        return judge.isEmpty() && !isInVain && nowNanos - freeNanos >= turnOf(place) * TURN_NANOS;
    }

    /** A follower goes first, because the leader is busier. The leader is next, because no other node may reach its port. */
    private static int turnOf(MonitorSite.Place place) {
        List<Integer> order = new ArrayList<>(place.answering());
        if (order.remove(Integer.valueOf(place.leader()))) {
            order.add(Math.min(1, order.size()), place.leader());
        }
        return order.indexOf(place.slot());
    }

    /** Returns whether to end the monitor with this identity. Call it twice a second while that one runs. */
    boolean shouldEnd(Judge own, Optional<Judge> judge, long nowNanos) {
        noteSeat(judge, nowNanos);
        if (judge.isEmpty()) {
            return nowNanos - seatedNanos >= HUNG_NANOS;
        }
        if (judge.get().getId().equals(own.getId())) {
            seatedNanos = nowNanos;
        }
        return !judge.get().getBuiltIn() || nowNanos - seatedNanos >= RIVAL_NANOS;
    }

    private void noteSeat(Optional<Judge> judge, long nowNanos) {
        judge.ifPresent(seated -> waitUntil(nowNanos + (seated.getBuiltIn() ? 0 : OPERATOR_NANOS)));
    }

    private void waitUntil(long nanos) {
        freeNanos += Math.max(0, nanos - freeNanos);
    }

    /**
     * Notes that the monitor has ended for any reason, or could not be started.
     *
     * @param missedLeader the slot of a leader whose observer port it could not reach
     */
    void noteEnd(OptionalInt missedLeader, long nowNanos) {
        boolean isRepeated = nowNanos - endedNanos < 2 * MAX_PAUSE_NANOS && missedLeader.isEmpty();
        pauseNanos = Math.clamp(isRepeated ? 2 * pauseNanos : 0, FIRST_PAUSE_NANOS, MAX_PAUSE_NANOS);
        endedNanos = nowNanos;
        hiddenLeader = missedLeader;
        waitUntil(nowNanos + pauseNanos);
    }
}
