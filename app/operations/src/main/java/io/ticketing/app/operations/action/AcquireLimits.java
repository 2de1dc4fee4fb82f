package io.ticketing.app.operations.action;

import io.ticketing.client.ConnectionState;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v04.WireLimits;
import java.util.Optional;

/** The longest wait and lease that an acquire may have. */
public record AcquireLimits(int waitSeconds, int leaseSeconds) {
    public static AcquireLimits of(WireVersion wire) {
        int most = io.ticketing.wire.v03.WireLimits.MAX_SECONDS;
        return wire == WireVersion.V0_4
                ? new AcquireLimits(WireLimits.MAX_WAIT_SECONDS, WireLimits.MAX_LEASE_SECONDS)
                : new AcquireLimits(most, most);
    }

    /** Returns the limits of the connection's wire if they are narrower than those of wire 0.3, which always apply. */
    public static Optional<AcquireLimits> narrowedBy(ConnectionState connection) {
        return connection instanceof ConnectionState.Connected connected && connected.wire() == WireVersion.V0_4
                ? Optional.of(of(connected.wire()))
                : Optional.empty();
    }
}
