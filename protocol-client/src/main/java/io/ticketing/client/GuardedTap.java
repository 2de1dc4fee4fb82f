package io.ticketing.client;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a caller's {@link WireTap} (a listener for the raw bytes of a request) and logs the exceptions that it throws.
 * The client does not track a request while it calls the tap, so an exception that escaped would leave the request
 * unfinished forever.
 */
record GuardedTap(WireTap tap) implements WireTap {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedTap.class);

    static WireTap of(WireTap tap) {
        return tap.equals(NONE) ? NONE : new GuardedTap(tap);
    }

    @Override
    public void sent(byte[] frame) {
        guarded(() -> tap.sent(frame));
    }

    @Override
    public void received(byte[] frame) {
        guarded(() -> tap.received(frame));
    }

    private static void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException ofTap) {
            LOG.warn("A WireTap threw an exception.", ofTap);
        }
    }
}
