package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;

/**
 * The reason why a request was not executed.
 *
 * @param reason the kind of refusal, for the program to act on
 * @param sentence an English message that says what happened and what to do next
 */
public record Refusal(Reason reason, String sentence) {
    /** Creates an instance from an error, and stores the English message of that error. */
    public Refusal(Reason reason, Problem problem) {
        this(reason, ProblemSentences.sentenceOf(problem));
    }

    /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
    public Problem problem() {
        return ProblemSentences.problemOf(sentence);
    }

    /** The kinds of refusal. */
    public enum Reason {
        /** The client had no usable connection before the request's time ran out. A later retry may succeed. */
        NO_CONNECTION,
        /** The client token was not accepted. Requests fail until the server knows the token. */
        AUTH_FAILED,
        /**
         * The TLS handshake failed, or the server's certificate is not trusted. Correct the TLS settings before you
         * retry.
         */
        TLS,
        /** The service at the address is not a Ticketing server. */
        NOT_TICKETING,
        /** The server uses a different protocol version than the client's options require. */
        OTHER_WIRE,
        /** The server is running but is not serving requests. A later retry may succeed. */
        NOT_ACTIVE,
        /** The cluster has no leader at the moment. A later retry may succeed. */
        NO_LEADER,
        /**
         * The request's key, wait, lease, key set or token is not valid in the server's protocol version. The same
         * request fails again.
         */
        BAD_REQUEST,
        /**
         * The client already has {@link ClientOptions#maxInFlight()} unfinished acquires. Retry when one of them has
         * completed.
         */
        TOO_MANY_IN_FLIGHT,
        /** An acquire with the same owner id and key is still in flight. Use a new owner id for each acquire. */
        OWNER_IN_USE,
        /** The client was closed. */
        CLOSED
    }
}
