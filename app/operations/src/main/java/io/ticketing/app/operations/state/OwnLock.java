package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The lock that one of the operator's acquires was granted. Instants use the local monotonic clock. This record is
 * immutable.
 *
 * @param leaseEndNanos the end of the lease as the server last reported it, or else counted from the reply
 * @param address the holder's address as the server first reported it, or empty
 * @param tenure the leader's term or the server's process in which the lock was last known to be held
 * @param survivals the last few failovers and restarts after which the server still had the lock, oldest first
 * @param parting what the operator has done to end the lock
 * @param isDismissed whether the operator has taken note of the loss
 */
public record OwnLock(
        long leaseEndNanos,
        boolean isObserved,
        String address,
        Optional<Tenure> tenure,
        List<Survival> survivals,
        Optional<LockEnd> end,
        Parting parting,
        boolean isDismissed) {
    private static final int MAX_SURVIVALS = 10;
    /** Each report of a lease is dated by its arrival, so two reports of one lease differ a little. */
    private static final long JITTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    public enum Parting {
        NONE,
        /** The operator has sent a release that has ended the lock, or may have. */
        RELEASE,
        /** Such a release was part of a handover, whose acquire has ended without the key. */
        FAILED_HANDOVER
    }

    /** A new leader, or a server that has restarted, showed the lock with its old token. */
    public record Survival(String node, long atNanos) {}

    static OwnLock until(long leaseEndNanos) {
        return new OwnLock(
                leaseEndNanos, false, "", Optional.empty(), List.of(), Optional.empty(), Parting.NONE, false);
    }

    /**
     * Returns how the operator has lost the lock against their will, if they have. A lease that has run out is a loss
     * even before the server says so, because a server that is cut off or sweeps late would say it too late.
     */
    public Optional<LockEnd> lossAt(long nowNanos) {
        return end.isEmpty() && nowNanos - leaseEndNanos >= 0
                ? Optional.of(LockEnd.of(LockEnd.Cause.EXPIRED, leaseEndNanos))
                : loss();
    }

    /** Returns the loss that the server has reported, if there is one. */
    public Optional<LockEnd> loss() {
        return end.flatMap(known -> switch (known.cause()) {
            case EXPIRED, RESTART, WHILE_AWAY, HANDOVER -> Optional.of(known);
            case RELEASED, UNSEEN, UNDELIVERED ->
                switch (parting) {
                    case NONE -> Optional.of(known);
                    case RELEASE -> Optional.empty();
                    case FAILED_HANDOVER ->
                        Optional.of(LockEnd.of(LockEnd.Cause.HANDOVER, known.atNanos())
                                .withNext(known.next()));
                };
        });
    }

    /** Returns this lock as the server shows it now. A new leader may have prolonged a lease that seemed to be over. */
    OwnLock heldAs(ObservedHolder holder, long nowNanos) {
        long shiftNanos = holder.leaseEndsNanos() - leaseEndNanos;
        // A lease that ended during an outage is reported with no time left, which does not say when it ended.
        boolean isOver = holder.leaseEndsNanos() - nowNanos <= 0;
        boolean hasMoved = !isObserved || shiftNanos < -JITTER_NANOS || (shiftNanos > JITTER_NANOS && !isOver);
        return new OwnLock(
                hasMoved ? holder.leaseEndsNanos() : leaseEndNanos,
                true,
                address.isEmpty() ? holder.address() : address,
                tenure,
                survivals,
                Optional.empty(),
                parting,
                isDismissed && !hasMoved);
    }

    /** Notes that live data of this tenure shows the lock. */
    OwnLock confirmedIn(Tenure current, String node, long nowNanos) {
        if (tenure.filter(current::isSameAs).isPresent()) {
            return this;
        }
        List<Survival> more =
                new ArrayList<>(survivals.subList(survivals.size() < MAX_SURVIVALS ? 0 : 1, survivals.size()));
        if (tenure.isPresent()) {
            more.add(new Survival(node, nowNanos));
        }
        return new OwnLock(
                leaseEndNanos, isObserved, address, Optional.of(current), List.copyOf(more), end, parting, isDismissed);
    }

    /** Returns this lock with its end. A later report replaces an earlier one only if that had no cause. */
    OwnLock ended(LockEnd reported) {
        LockEnd how = end.isEmpty() ? noLaterThanLease(reported) : reported;
        boolean isNews = end.map(known -> known.cause() == LockEnd.Cause.UNSEEN && how.cause() != LockEnd.Cause.UNSEEN)
                .orElse(true);
        if (!isNews) {
            return this;
        }
        return withEnd(end.map(known ->
                        how.next() instanceof RequestStatus.NextHolder.NotYetKnown ? how.withNext(known.next()) : how)
                .orElse(how));
    }

    /**
     * A single server sweeps only every few seconds, and a cluster without a leader not at all. So an end that is
     * reported after the lease counts as an expiry at the lease's end. The report of the operator's own release may be a
     * little late, because it travels for a moment.
     */
    private LockEnd noLaterThanLease(LockEnd reported) {
        boolean isLate =
                isObserved && reported.atNanos() - leaseEndNanos >= (parting == Parting.NONE ? 0 : JITTER_NANOS);
        return isLate ? LockEnd.of(LockEnd.Cause.EXPIRED, leaseEndNanos).withNext(reported.next()) : reported;
    }

    OwnLock withNext(RequestStatus.NextHolder holder) {
        return end.map(known -> withEnd(known.withNext(holder))).orElse(this);
    }

    private OwnLock withEnd(LockEnd next) {
        return new OwnLock(
                leaseEndNanos, isObserved, address, tenure, survivals, Optional.of(next), parting, isDismissed);
    }

    OwnLock withParting(Parting next) {
        return new OwnLock(leaseEndNanos, isObserved, address, tenure, survivals, end, next, isDismissed);
    }

    /** Returns this lock after the local clock has stood still for this long, while the lease went on. */
    OwnLock afterSleep(long nanos) {
        return end.isPresent()
                ? this
                : new OwnLock(leaseEndNanos - nanos, isObserved, address, tenure, survivals, end, parting, isDismissed);
    }

    OwnLock dismissed() {
        return new OwnLock(leaseEndNanos, isObserved, address, tenure, survivals, end, parting, true);
    }
}
