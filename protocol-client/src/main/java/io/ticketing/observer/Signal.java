package io.ticketing.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A notification from a session that watches a server: data from the server, or a change of the connection.
 * Notifications arrive in order, on the session's thread. All instants are of the local monotonic clock. An
 * {@code asOfNanos} is when the server made the message, which is long before its arrival if the link or this program is slow.
 *
 * <p>Later versions may add components to these records, so use their accessors and not record patterns.
 */
public sealed interface Signal {
    /** Returns the constant that identifies this record, which allows an exhaustive switch in Java 17. */
    SignalKind kind();

    /** The session is trying to connect. Attempts count from 1. */
    record Connecting(HostPort address, int attempt) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTING;
        }
    }

    /** The server has accepted the session. */
    record Connected(HostPort address, Welcome welcome) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTED;
        }
    }

    /**
     * The server refused the session, or the address is not a server's observer port. The session does not try again.
     */
    record Refused(HostPort address, Problem problem) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.REFUSED;
        }
    }

    /** Nothing has arrived for two heartbeat intervals, so the reported state may be out of date. */
    record Silent(long lastFrameNanos) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.SILENT;
        }
    }

    /** Frames are arriving again after a silence. */
    record Heard() implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.HEARD;
        }
    }

    /** The connection broke or could not be made. The session tries again, and then reports a full snapshot. */
    record Lost(HostPort address, Problem problem, long nextTryNanos) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.LOST;
        }
    }

    /**
     * The state of all keys that the subscription selects, which replaces the state reported before. {@code keysInAll}
     * is the number of keys on the server, including those that are not selected.
     */
    record Snapshot(List<ReportedKey> keys, int keysInAll, long asOfNanos) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.SNAPSHOT;
        }
    }

    /** The keys that changed or disappeared. {@code changes} counts all changes since the server started. */
    record Delta(List<ReportedKey> changed, List<Key> gone, int keysInAll, long changes, long asOfNanos)
            implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.DELTA;
        }
    }

    /** The next events in order. {@code missed} events were lost before the first of them. */
    record Events(List<ReportedEvent> events, long missed) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.EVENTS;
        }
    }

    /** The node's role and statistics. */
    record Figures(NodeFigures figures, long asOfNanos) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.FIGURES;
        }
    }

    /** The result of a ping. The offset is the server's wall clock minus ours, to within half the round trip. */
    record RoundTrip(long roundTripNanos, long wallOffsetMillis) implements Signal {
        @Override
        public SignalKind kind() {
            return SignalKind.ROUND_TRIP;
        }
    }
}
