package io.ticketing.wire;

import io.ticketing.protocol.Key;

/** The release that a client sends to keep its connection open. See "Idle connections" in {@code docs/wire.md}. */
public final class KeepAliveProbe {
    public static final Key KEY = Key.of("ticketing:keep-alive");

    /** The highest possible fencing token. It is never granted, so the release changes nothing. */
    public static final long TOKEN = -1L;

    private KeepAliveProbe() {}
}
