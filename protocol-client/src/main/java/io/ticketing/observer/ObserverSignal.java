package io.ticketing.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A notification from a session that watches a server: data from the server, or a change of the connection. These
 * records stay as version 0.1.0 released them, so they are safe to use in record patterns. {@link Signal} also carries
 * what later versions have added. Notifications arrive in order, on the session's thread. All instants are of the local
 * monotonic clock.
 */
public sealed interface ObserverSignal {
    /** Returns the constant that identifies this record, which allows an exhaustive switch in Java 17. */
    SignalKind kind();

    /** The session is trying to connect. Attempts count from 1. */
    record Connecting(HostPort address, int attempt) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTING;
        }
    }

    /** The server has accepted the session. */
    record Connected(HostPort address, Welcome welcome) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTED;
        }
    }

    /**
     * The server refused the session, or the address is not a server's observer port. The session does not try again.
     * {@code sentence} is an English message that explains what to do.
     */
    record Refused(HostPort address, String sentence) implements ObserverSignal {
        /** Creates an instance from an error, and stores the English message of that error. */
        public Refused(HostPort address, Problem problem) {
            this(address, ProblemSentences.sentenceOf(problem));
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(sentence);
        }

        @Override
        public SignalKind kind() {
            return SignalKind.REFUSED;
        }
    }

    /**
     * Nothing has arrived for two heartbeat intervals, so the reported state is only known to be valid at
     * {@code lastFrameNanos}.
     */
    record Silent(long lastFrameNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.SILENT;
        }
    }

    /** Frames are arriving again after a silence. */
    record Heard() implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.HEARD;
        }
    }

    /**
     * The connection broke or could not be made. The session tries again at {@code nextTryNanos}, and then reports a
     * full snapshot.
     */
    record Lost(HostPort address, String reason, long nextTryNanos) implements ObserverSignal {
        /** Creates an instance from an error, and stores the English message of that error. */
        public Lost(HostPort address, Problem problem, long nextTryNanos) {
            this(address, ProblemSentences.sentenceOf(problem), nextTryNanos);
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }

        @Override
        public SignalKind kind() {
            return SignalKind.LOST;
        }
    }

    /**
     * The state of all keys that the subscription selects, which replaces the state reported before. {@code keysInAll}
     * is the number of keys on the server, including those that are not selected.
     */
    record Snapshot(List<ObservedKey> keys, int keysInAll, long asOfNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.SNAPSHOT;
        }
    }

    /** The keys that changed or disappeared. {@code changes} counts all changes since the server started. */
    record Delta(List<ObservedKey> changed, List<Key> gone, int keysInAll, long changes, long asOfNanos)
            implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.DELTA;
        }
    }

    /** The next events in order. {@code missed} events were lost before the first of them. */
    record Events(List<ObservedEvent> events, long missed) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.EVENTS;
        }
    }

    /** The node's role and statistics. */
    record Figures(NodeFigures figures, long asOfNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.FIGURES;
        }
    }

    /**
     * The result of a ping. The offset is the server's wall clock minus the local one, to within half the round trip.
     */
    record RoundTrip(long roundTripNanos, long wallOffsetMillis) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.ROUND_TRIP;
        }
    }
}
