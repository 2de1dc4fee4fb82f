package io.ticketing.server;

import io.ticketing.observer.proto.Listener;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;

/** Converts the addresses of client ports to the protobuf messages that are sent to observers. */
final class AdvertisedAddresses {
    private AdvertisedAddresses() {}

    static Listener.Builder of(WireVersion wire, HostPort address, boolean tls) {
        return Listener.newBuilder()
                .setWire(wire.label())
                .setAddress(address.toString())
                .setTls(tls);
    }
}
