package io.ticketing.server.cluster;

/** When an expired key without waiters is deleted. See "when expiry is processed" in {@code docs/matrix.md}. */
public enum ExpiryRule {
    /** The key is deleted as soon as its lease expires. A cluster uses this rule. */
    AT_ONCE,
    /**
     * The expired key stays until it is acquired, released, or deleted by the periodic cleanup (the sweep). A single
     * server uses this rule.
     */
    LAZY
}
