package io.ticketing.server;

import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.server.config.Listener;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.frontend.SingleServerWire;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import java.util.List;
import java.util.Optional;

/**
 * Runs a single server. Lock clients and observers see the same behaviour whether the locks are in memory or on disk.
 */
abstract sealed class SingleMode implements ServingMode permits InMemorySingleMode, DurableSingleMode {
    @Override
    public RaftStatusSource facts() {
        return RaftStatusSource.SINGLE;
    }

    @Override
    public ServerWire wireOf(Listener listener) {
        return new SingleServerWire(
                switch (listener.wire()) {
                    case V0_3 -> new ServerWire03(listener.options());
                    case V0_4 -> new ServerWire04(Identity.single());
                });
    }

    @Override
    public void addNodeAddresses(
            Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls) {
        NodeAddress.Builder node = NodeAddress.newBuilder();
        ownObserver.ifPresent(node::setObserverAddress);
        for (Listener listener : own) {
            node.addListeners(AdvertisedAddresses.of(listener.wire(), listener.address(), tls));
        }
        welcome.setMode(Mode.MODE_SINGLE).addNodes(node);
    }

    @Override
    public void afterPortsOpen() {}
}
