package io.ticketing.app.learn.simulation;

/** The highest fencing token that a resource has seen. */
public final class Fence {
    private long highestToken;

    /** Records the unsigned token of an access. If the resource checks tokens, a lower one than before is rejected. */
    public Verdict admit(long token, boolean checksTokens) {
        if (Long.compareUnsigned(token, highestToken) > 0) {
            highestToken = token;
        }
        return Verdict.of(!checksTokens || token == highestToken);
    }

    long highestToken() {
        return highestToken;
    }
}
