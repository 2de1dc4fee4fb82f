package io.ticketing.server.journal;

import io.ticketing.server.loop.ConnectionInfo;

/** A release that this node has seen, which decides who may explain it. Ask it only on the journal's thread. */
final class ExplainableRelease {
    private final ConnectionInfo releaser;
    private final boolean isByOther;

    /** The id of the confirmed explanation, or empty. */
    private String explanation = "";

    private boolean isExplainedByReleaser;

    /**
     * Creates a release without an explanation.
     *
     * @param isByOther whether the holder is known to have another host or another name of its token
     */
    ExplainableRelease(ConnectionInfo releaser, boolean isByOther) {
        this.releaser = releaser;
        this.isByOther = isByOther;
    }

    /**
     * Returns whether the entry with this id may be the explanation. The first one stays, unless it came from another host and
     * this one is the releaser's. A sender that has proved nothing cannot pass off a holder's own release as a forced one.
     */
    boolean takes(String id, Sender sender) {
        if (!releaser.credential().name().equals(sender.tokenName())) {
            return false;
        }
        if (id.equals(explanation)) {
            return true;
        }
        return isReleaser(sender)
                ? !isExplainedByReleaser
                : explanation.isEmpty() && (isByOther || sender.right() != Sender.Right.SEEN_RELEASES);
    }

    void noteExplained(String id, Sender sender) {
        explanation = id;
        isExplainedByReleaser |= isReleaser(sender);
    }

    /** A name tells clients apart better than a host does, and is the same on every route. */
    private boolean isReleaser(Sender sender) {
        return !sender.tokenName().isEmpty() || host().equals(sender.host());
    }

    String host() {
        return releaser.remote().host();
    }
}
