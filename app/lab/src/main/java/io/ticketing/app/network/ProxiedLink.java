package io.ticketing.app.network;

import io.ticketing.protocol.HostPort;

/**
 * What lies between those who connect to an address and who listens there. Each way can be cut by itself; while any is, a new
 * connection is taken and hears nothing, as where packets get lost. Thread-safe.
 *
 * @param target who listens at the end
 * @param there from those who connect to the target
 */
public record ProxiedLink(HostPort target, LinkDirection there, LinkDirection back) {

    /** Open both ways, to who listens here. */
    public ProxiedLink(HostPort target) {
        this(target, new LinkDirection(), new LinkDirection());
    }

    /** Nothing passes, either way. */
    public void cut() {
        there.cut();
        back.cut();
    }

    /** Everything passes again, both ways. */
    public void heal() {
        there.heal();
        back.heal();
    }

    /** Whether bytes pass both ways, and new connections are made. */
    public boolean isOpen() {
        return there.isOpen() && back.isOpen();
    }
}
