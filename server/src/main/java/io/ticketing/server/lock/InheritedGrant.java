package io.ticketing.server.lock;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A grant that an earlier leader made, or one that has replaced such a grant. It has a class of its own so that the
 * millions of ordinary grants need no memory for its extra fields.
 */
final class InheritedGrant extends Grant {
    private final @Nullable Grantee grantee;
    private boolean holderSeen;

    InheritedGrant(
            Command.Acquire request, List<KeyEntry> entries, long token, long grantedNanos, @Nullable Grantee grantee) {
        super(request, entries, token, grantedNanos);
        this.grantee = grantee;
    }

    @Override
    @Nullable
    Grantee inheritedGrantee() {
        return grantee;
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
