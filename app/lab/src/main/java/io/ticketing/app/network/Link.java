package io.ticketing.app.network;

import io.ticketing.protocol.HostPort;

/**
 * What lies between those who connect to an address and who listens there. Each way can be cut by itself; while any is, a new
 * connection is taken and hears nothing, as where packets get lost. Thread-safe.
 */
public final class Link {
    private final HostPort target;
    private final Way there = new Way();
    private final Way back = new Way();

    /** Open both ways, to who listens here. */
    public Link(HostPort target) {
        this.target = target;
    }

    /** Who listens at the end. */
    public HostPort target() {
        return target;
    }

    /** From those who connect to the target. */
    public Way there() {
        return there;
    }

    /** From the target to those who connect. */
    public Way back() {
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
