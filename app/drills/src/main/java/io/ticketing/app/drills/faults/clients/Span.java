package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.ClientActivity.Takeover;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A wait or a hold that can still change. It refers to its connection, because the connection's client may become known
 * only later. The lock of {@link ClientTraffic} guards it.
 */
abstract sealed class Span {
    final TrackedConnection connection;
    final List<Key> keys;

    private Span(TrackedConnection connection, List<Key> keys) {
        this.connection = connection;
        this.keys = keys;
    }

    /** Returns whether the span is kept when older ones are dropped. */
    abstract boolean isNotable();

    abstract long startNanos();

    /** The time from an acquire to its reply. */
    static final class Waiting extends Span {
        private final long startNanos;
        private OptionalLong endNanos = OptionalLong.empty();
        private WaitOutcome outcome = WaitOutcome.STILL_WAITING;

        Waiting(TrackedConnection connection, List<Key> keys, long startNanos) {
            super(connection, keys);
            this.startNanos = startNanos;
        }

        void end(WaitOutcome how, long atNanos) {
            outcome = how;
            endNanos = OptionalLong.of(atNanos);
        }

        @Override
        boolean isNotable() {
            return outcome == WaitOutcome.STILL_WAITING;
        }

        @Override
        long startNanos() {
            return startNanos;
        }

        Wait asWait() {
            return new Wait(keys, startNanos, endNanos, outcome);
        }
    }

    /** A grant, whether or not it reached the client. */
    static final class Holding extends Span {
        /** Where the next holder of a key came from. It omits the next hold, which would chain all holds in memory. */
        private record Successor(Key key, TrackedConnection connection, long token, long atNanos) {}

        final Waiting acquire;
        final long token;
        final long grantedNanos;
        final long leaseEndNanos;

        long receivedNanos;
        boolean lost;
        /** Only the first answer to a release is an event. A redirect is no answer. */
        boolean isReleaseAnswered;

        OptionalLong releasedNanos = OptionalLong.empty();
        OptionalLong goneNanos = OptionalLong.empty();

        private Optional<Successor> successor = Optional.empty();
        private boolean tookOver;

        Holding(Waiting acquire, long token, long grantedNanos, long leaseEndNanos) {
            super(acquire.connection, acquire.keys);
            this.acquire = acquire;
            this.token = token;
            this.grantedNanos = grantedNanos;
            this.leaseEndNanos = leaseEndNanos;
            this.receivedNanos = grantedNanos;
        }

        Duration lease() {
            return Duration.ofNanos(leaseEndNanos - grantedNanos);
        }

        void takenOverBy(Holding next, Key key) {
            next.tookOver = true;
            if (successor.isEmpty()) {
                successor = Optional.of(new Successor(key, next.connection, next.token, next.grantedNanos));
            }
        }

        /** Returns whether the client has the grant and has not released it, and the lease has not ended. */
        boolean isHeldAt(long nowNanos) {
            return !lost && releasedNanos.isEmpty() && nowNanos - receivedNanos >= 0 && leaseEndNanos - nowNanos > 0;
        }

        @Override
        boolean isNotable() {
            return tookOver || releasedNanos.isEmpty() || releasedNanos.getAsLong() - leaseEndNanos > 0;
        }

        @Override
        long startNanos() {
            return grantedNanos;
        }

        void noticeExit() {
            connection.process.ifPresent(process -> process.endedNanos()
                    .ifPresent(endedNanos -> goneNanos = OptionalLong.of(Instants.later(endedNanos, receivedNanos))));
        }

        /** Counts the end of the lease and the second holder. A client suffers neither before it has the grant. */
        void addHardshipsTo(ExperienceTally tally, long nowNanos) {
            if (lost || nowNanos - receivedNanos < 0) {
                return;
            }
            long endedNanos = Instants.later(leaseEndNanos, receivedNanos);
            long workEndNanos = releasedNanos.orElse(goneNanos.orElse(nowNanos));
            Optional<Takeover> takeover = takeover();
            // A second holder proves that the lease has ended, which it does slightly earlier on the node than here.
            if (workEndNanos - endedNanos >= 0 || takeover.isPresent()) {
                tally.suffered(Hardship.LEASE_ENDED, Instants.earlier(endedNanos, workEndNanos));
            }
            takeover.ifPresent(
                    next -> tally.suffered(Hardship.TAKEN_OVER, Instants.later(receivedNanos, next.atNanos())));
        }

        /** Defines the second holder for all reports. A process that has ended does no more work, so it meets none. */
        private Optional<Takeover> takeover() {
            return successor
                    .filter(next -> goneNanos.isEmpty()
                            || goneNanos.getAsLong() - Instants.later(receivedNanos, next.atNanos()) > 0)
                    .map(next -> new Takeover(next.key(), next.connection().clientId(), next.token(), next.atNanos()));
        }

        Hold asHold() {
            return asHold(takeover());
        }

        /** A marker is meant to expire, so the next grant of its key is no second holder. */
        Hold asMarker() {
            return asHold(Optional.empty());
        }

        private Hold asHold(Optional<Takeover> takeover) {
            return new Hold(
                    keys, token, grantedNanos, receivedNanos, leaseEndNanos, releasedNanos, goneNanos, takeover);
        }

        LostGrant asLostGrant() {
            return new LostGrant(keys, token, grantedNanos, leaseEndNanos);
        }
    }
}
