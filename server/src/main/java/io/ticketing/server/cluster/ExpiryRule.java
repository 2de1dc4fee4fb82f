package io.ticketing.server.cluster;

/** When a key goes whose lease has ended and for which nobody waits. Source: {@code docs/matrix.md}, when expiry is processed. */
public enum ExpiryRule {
    /** It goes when the lease ends, as in a cluster. */
    AT_ONCE,
    /** It stays until it is acquired or released, or until the next sweep, as in single mode. */
    LAZY
}
