package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;

/** The state of a client's connection. All instants are values of {@link System#nanoTime()}. */
public sealed interface ConnectionState {
    /** The client is connecting or performing the handshake. */
    record Connecting(HostPort address, int attempt) implements ConnectionState {}

    /** The handshake has finished, and requests can be sent. */
    record Connected(HostPort address, WireVersion wire, long sinceNanos) implements ConnectionState {}

    /** The client has no connection, and will try again at {@code nextTryNanos}. */
    record Waiting(HostPort address, String reason, long nextTryNanos) implements ConnectionState {
        /** Creates an instance from an error, and stores the English message of that error. */
        public Waiting(HostPort address, Problem problem, long nextTryNanos) {
            this(address, ProblemSentences.sentenceOf(problem), nextTryNanos);
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }
    }

    /**
     * The server, or a majority of the cluster's nodes, rejected the client. For example, the client token is wrong, or
     * the address is not a Ticketing server. Acquires are refused at once, but a release waits for
     * {@link ClientOptions#releasePatience()} if retries are on. The client tries again every five seconds, or about
     * every second while a release waits, and stays in this state until a server accepts it.
     */
    record Rejected(HostPort address, Refusal refusal) implements ConnectionState {}

    /** The application has closed the client. */
    record Closed() implements ConnectionState {}
}
