package io.ticketing.server.lock;

import java.util.List;

/**
 * A grant that an earlier leader made, or one that has replaced such a grant. It has a class of its own so that the
 * millions of ordinary grants need no memory for its extra field.
 */
final class InheritedGrant extends Grant {
    private boolean holderSeen;

    InheritedGrant(Command.Acquire request, List<KeyEntry> entries, long token, long grantedNanos) {
        super(request, entries, token, grantedNanos);
    }

    /**
     * Returns whether a client is known to have this grant's token: this leader has sent the token to a client, or a
     * client has presented it.
     */
    boolean isHolderSeen() {
        return holderSeen;
    }

    void setHolderSeen(boolean seen) {
        holderSeen = seen;
    }
}
