package io.ticketing.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * Something that an observer session reports, as version 0.1.0 released it. These records never change, so they are safe to use in
 * record patterns. {@link Signal} also carries what later versions have added. Signals arrive in order, on the session's thread.
 * All instants are of the local monotonic clock.
 */
public sealed interface ObserverSignal {
    /** Which it is, for a switch that the compiler checks in Java 17, too. */
    SignalKind kind();

    /** A connection attempt is under way. */
    record Connecting(HostPort address, int attempt) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTING;
        }
    }

    /** The server welcomed us. */
    record Connected(HostPort address, Welcome welcome) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.CONNECTED;
        }
    }

    /** The server refused for good, or is no observer port. No attempt follows; the sentence names what to try. */
    record Refused(HostPort address, String sentence) implements ObserverSignal {
        /** With the problem in English. */
        public Refused(HostPort address, Problem problem) {
            this(address, ProblemSentences.sentenceOf(problem));
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(sentence);
        }

        @Override
        public SignalKind kind() {
            return SignalKind.REFUSED;
        }
    }

    /** Nothing came for two heartbeats; what was shown is as of {@code lastFrameNanos}. */
    record Silent(long lastFrameNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.SILENT;
        }
    }

    /** Frames come again after a silence. */
    record Heard() implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.HEARD;
        }
    }

    /** The connection is gone or was not made; the next attempt starts at {@code nextTryNanos} and ends in a full snapshot. */
    record Lost(HostPort address, String reason, long nextTryNanos) implements ObserverSignal {
        /** With the problem in English. */
        public Lost(HostPort address, Problem problem, long nextTryNanos) {
            this(address, ProblemSentences.sentenceOf(problem), nextTryNanos);
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }

        @Override
        public SignalKind kind() {
            return SignalKind.LOST;
        }
    }

    /** A complete snapshot of the subscription: replaces all that was shown. */
    record Snapshot(List<ObservedKey> keys, int keysInAll, long asOfNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.SNAPSHOT;
        }
    }

    /** What changed since; {@code changes} counts state changes at the server since it started. */
    record Delta(List<ObservedKey> changed, List<Key> gone, int keysInAll, long changes, long asOfNanos)
            implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.DELTA;
        }
    }

    /** Events in order; {@code missed} of them are lost before the first. */
    record Events(List<ObservedEvent> events, long missed) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.EVENTS;
        }
    }

    /** The node's figures. */
    record Figures(NodeFigures figures, long asOfNanos) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.FIGURES;
        }
    }

    /** A measured round trip; {@code wallOffsetMillis} is the server's wall clock minus ours, give or take half of it. */
    record RoundTrip(long roundTripNanos, long wallOffsetMillis) implements ObserverSignal {
        @Override
        public SignalKind kind() {
            return SignalKind.ROUND_TRIP;
        }
    }
}
