package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.LockService;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The clients' connections to one node, from its start until it crashes. */
final class ClientPort implements ReplySink, LockWatcher {
    private static final HostPort CLIENT_ADDRESS = new HostPort("127.0.0.1", 1);

    private final int slot;
    private final ClusterLoop loop;
    private final ClusterRequests requests;
    private final LockService.Listener listener;
    private final Map<String, ConnectionInfo> connections = new HashMap<>();
    private final Set<Requester> unanswered = new HashSet<>();

    ClientPort(VirtualNode node, ClusterRequests requests, LockService.Listener listener) {
        this.slot = node.slot();
        this.loop = node.loop();
        this.requests = requests;
        this.listener = listener;
        loop.watch(this);
    }

    void receive(SentRequest request) {
        ConnectionInfo connection =
                connections.computeIfAbsent(request.actor(), _ -> loop.connect(CLIENT_ADDRESS, WireVersion.V0_4, this));
        Command.Request command = requests.add(request, connection.number());
        unanswered.add(command.requester());
        loop.apply(command);
        loop.flush();
    }

    void disconnect(String actor) {
        ConnectionInfo connection = connections.remove(actor);
        if (connection != null) {
            loop.disconnect(connection);
            loop.flush();
        }
    }

    /** Forgets the open requests, so that a crashing node does not answer them while its loop stops. */
    void close() {
        unanswered.clear();
        connections.clear();
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        // A former leader may publish that it queued a request which it has since sent away.
        boolean isOutdated = effect instanceof Effect.Queued queued && !unanswered.contains(queued.requester());
        if (!isOutdated && !(effect instanceof Effect.Reply)) {
            report(effect);
        }
    }

    @Override
    public void reply(Effect.Reply reply) {
        unanswered.remove(reply.requester());
        report(reply);
    }

    private void report(Effect effect) {
        requests.translate(effect).ifPresent(outcome -> listener.decided(slot, outcome));
    }

    @Override
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        if (unanswered.remove(requester)) {
            listener.declined(slot, requests.get(requester.correlation()), contentOf(why));
        }
    }

    private static Content contentOf(NotServed why) {
        return switch (why) {
            case NotServed.Moved moved -> new Content.Moved(moved.leaderSlot());
            case NotServed.NoLeader _, NotServed.Stopping _ -> Content.Plain.NO_LEADER;
            case NotServed.Indeterminate _ -> Content.Plain.INDETERMINATE;
        };
    }

    /** Does nothing, because the scenario decides which node a client asks. */
    @Override
    public void leaderChanged(int leaderSlot) {}

    @Override
    public void flush() {}
}
