package io.ticketing.app.network;

import io.ticketing.protocol.HostPort;

/**
 * What lies between those who connect to an address and who listens there. Each way can be cut by itself; while any is, a new
 * connection is taken and hears nothing, as where packets get lost. Thread-safe.
 */
public final class ProxiedLink {
    private final HostPort target;
    private final LinkDirection there = new LinkDirection();
    private final LinkDirection back = new LinkDirection();

    /** Open both ways, to who listens here. */
    public ProxiedLink(HostPort target) {
        this.target = target;
    }

    /** Who listens at the end. */
    public HostPort target() {
        return target;
    }

    /** From those who connect to the target. */
    public LinkDirection there() {
        return there;
    }

    /** From the target to those who connect. */
    public LinkDirection back() {
        return back;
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
