package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;

/** Where a connection stands. Instants are of the local monotonic clock, {@link System#nanoTime()}. */
public sealed interface ConnectionState {
    /** A connection attempt or its handshake is under way. */
    record Connecting(HostPort address, int attempt) implements ConnectionState {}

    /** The handshake is done; requests flow. */
    record Connected(HostPort address, WireVersion wire, long sinceNanos) implements ConnectionState {}

    /** No connection; the next attempt starts at {@code nextTryNanos}. */
    record Waiting(HostPort address, String reason, long nextTryNanos) implements ConnectionState {
        /** With the problem in English. */
        public Waiting(HostPort address, Problem problem, long nextTryNanos) {
            this(address, ProblemSentences.sentenceOf(problem), nextTryNanos);
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }
    }

    /** The server, or most nodes of a cluster, refused for good (authentication, not a Ticketing server); no further attempt is made. */
    record Rejected(HostPort address, Refusal refusal) implements ConnectionState {}

    /** Closed by its user. */
    record Closed() implements ConnectionState {}
}
