package io.ticketing.server.cluster.sim;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A simulated connection with both its ends. Messages stay in order, and those in transit may be lost when an end
 * closes. A node may notice the close when it writes, and then takes back the grants that it could not send.
 */
final class SimConnection implements ReplySink {
    private static final HostPort SOMEWHERE = new HostPort("127.0.0.1", 1);

    final SimProcess node;

    private final SimScheduler scheduler;
    private final CommittedLogModel model;
    private final SimClient client;
    private final FifoDelivery toNode;
    private final FifoDelivery toClient;
    private final Set<Long> asked = new HashSet<>();
    private final List<Effect.Granted> unsentGrants = new ArrayList<>();
    private final List<Message> unsent = new ArrayList<>();
    private @Nullable ConnectionInfo info;
    private boolean closedByClient;
    private boolean knownAsClosed;
    private long lastRequest;

    SimConnection(SimClient client, SimProcess node, SimScheduler scheduler, CommittedLogModel model) {
        this.client = client;
        this.node = node;
        this.scheduler = scheduler;
        this.model = model;
        this.toNode = new FifoDelivery(scheduler);
        this.toClient = new FifoDelivery(scheduler);
        atNode(() -> info = node.loop.connect(SOMEWHERE, WireVersion.V0_4, this));
    }

    private long latency() {
        return scheduler.chance(0.03)
                ? scheduler.between(0, 200 * SimScheduler.MILLI)
                : scheduler.between(0, 2 * SimScheduler.MILLI);
    }

    private void atNode(Runnable task) {
        toNode.in(latency(), () -> node.fromClients.pass(() -> node.loop.execute(task)));
    }

    // ---- the client's end

    boolean isOpen() {
        return !closedByClient;
    }

    /** Sends a request and returns its number. */
    long send(Function<Requester, Command> command) {
        long request = ++lastRequest;
        asked.add(request);
        atNode(() -> {
            if (info != null && !knownAsClosed) {
                node.loop.apply(command.apply(new Requester(info.number(), request)));
            }
        });
        return request;
    }

    void close() {
        closedByClient = true;
        atNode(this::disconnect);
    }

    /** Tells the client, after a delay, that the node's process has died. */
    void lost() {
        toClient.in(
                latency(),
                () -> node.toClients.pass(() -> {
                    if (!closedByClient) {
                        closedByClient = true;
                        client.lost(this);
                    }
                }));
    }

    // ---- the node's end

    private void disconnect() {
        knownAsClosed = true;
        if (info != null) {
            node.loop.disconnect(info);
        }
    }

    @Override
    public void reply(Effect.Reply reply) {
        answers(reply.requester());
        switch (reply) {
            case Effect.Granted granted -> {
                model.acknowledgedGrant(granted.fencingToken());
                if (granted.isReclaim()) {
                    model.reclaimed(granted.previousToken());
                }
                unsentGrants.add(granted);
            }
            case Effect.Released released -> model.acknowledgedRelease(released.fencingToken());
            default -> {}
        }
        unsent.add(new Message.Answered(reply.requester().correlation(), reply));
    }

    @Override
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        answers(requester);
        unsent.add(new Message.Refused(requester.correlation(), why));
    }

    private void answers(Requester requester) {
        CommittedLogModel.require(asked.remove(requester.correlation()), "A request is answered once: " + requester);
    }

    @Override
    public void leaderChanged(int slot) {
        unsent.add(new Message.Leader(slot));
    }

    @Override
    public void flush() {
        if (closedByClient && scheduler.chance(0.5)) {
            giveUp();
        } else {
            unsent.forEach(message -> toClient.in(latency(), () -> node.toClients.pass(() -> deliver(message))));
        }
        unsent.clear();
        unsentGrants.clear();
    }

    private void giveUp() {
        List<Effect.Granted> undelivered = List.copyOf(unsentGrants);
        disconnect();
        undelivered.forEach(grant -> node.loop.apply(Command.ReturnGrant.of(grant)));
        node.loop.flush();
    }

    private void deliver(Message message) {
        if (!closedByClient) {
            client.received(message, this);
        }
    }
}
