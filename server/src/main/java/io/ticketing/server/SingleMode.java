package io.ticketing.server;

import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.observer.NodeFacts;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.single.LockLoop;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A server on its own. */
final class SingleMode implements ServingMode {
    private final LockLoop loop;

    SingleMode(LockLimits limits, LoopThread thread, Clocks clocks) {
        this.loop = new LockLoop(limits, thread, clocks.nanoTime());
    }

    @Override
    public LockService loop() {
        return loop;
    }

    @Override
    public NodeFacts facts() {
        return NodeFacts.SINGLE;
    }

    @Override
    public Optional<RaftNode> log() {
        return Optional.empty();
    }

    @Override
    public ServerWire wireOf(Listener listener) {
        return switch (listener.wire()) {
            case V0_3 -> new ServerWire03(listener.options());
            case V0_4 -> new ServerWire04(Identity.single());
        };
    }

    @Override
    public void introduce(Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls) {
        NodeAddress.Builder node = NodeAddress.newBuilder();
        ownObserver.ifPresent(node::setObserverAddress);
        for (Listener listener : own) {
            node.addListeners(AdvertisedAddresses.of(listener.wire(), listener.address(), tls));
        }
        welcome.setMode(Mode.MODE_SINGLE).addNodes(node);
    }

    @Override
    public void start() {
        loop.execute(loop::start);
    }

    @Override
    public void handOverLeadership() {}

    @Override
    public void close() {}

    @Override
    public CompletionStage<String> broken() {
        return loop.broken();
    }
}
