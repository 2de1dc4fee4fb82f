package io.ticketing.app.drills.cluster.network;

import io.ticketing.protocol.HostPort;

/**
 * A proxied link to a target, whose two directions can be cut separately. While either is cut, new connections are
 * accepted but get no data, as on a network that drops packets. This class is thread-safe.
 *
 * @param target the address that connections are forwarded to
 * @param toTarget the direction from the connecting side to the target
 */
public record ProxiedLink(HostPort target, LinkDirection toTarget, LinkDirection fromTarget) {

    /** Creates a link that is open in both directions. */
    public ProxiedLink(HostPort target) {
        this(target, new LinkDirection(), new LinkDirection());
    }

    /** Cuts both directions. */
    public void cut() {
        toTarget.cut();
        fromTarget.cut();
    }

    /** Restores both directions. */
    public void heal() {
        toTarget.heal();
        fromTarget.heal();
    }

    /** Returns whether both directions are open. Only then are new connections forwarded. */
    public boolean isOpen() {
        return toTarget.isOpen() && fromTarget.isOpen();
    }
}
