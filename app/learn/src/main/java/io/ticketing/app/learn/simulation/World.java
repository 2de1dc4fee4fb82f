package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Clients, resources and a lock service, joined by a network that does what it is told. Time is virtual and messages
 * take none of it, so the same calls always give the same history. Fencing tokens are unsigned, and 0 stands for no
 * token. This class is not thread-safe.
 */
public final class World {
    private final Cast cast;
    private final Map<String, VirtualClient> clients = new LinkedHashMap<>();
    private final Map<String, VirtualResource> resources = new LinkedHashMap<>();
    private final Map<Key, ScenarioKey> freeKeys = new LinkedHashMap<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private final RequestNumbers requests = new RequestNumbers();
    private final Network network = new Network();
    private final ServiceEndpoint endpoint;
    private final LockService service;
    private final SceneRecorder recorder;

    public World(Cast cast, Function<LockService.Listener, LockService> serviceFactory) {
        this.cast = cast;
        this.endpoint = new ServiceEndpoint(serviceFactory, network, this::sceneOf);
        this.service = endpoint.service();
        this.recorder = endpoint.recorder();
        for (String name : cast.clients()) {
            clients.put(
                    name,
                    new VirtualClient(name, Optional.ofNullable(cast.clocks().get(name))));
        }
        cast.resources().forEach(this::addResource);
        cast.keys().forEach(this::addKey);
    }

    private void addResource(ResourceSpec spec) {
        resources.putIfAbsent(spec.name(), new VirtualResource(spec, verdicts::add));
    }

    private void addKey(Key key) {
        freeKeys.putIfAbsent(key, ScenarioKey.unheld(key, List.of()));
    }

    /** Sends an acquire with the client's usual owner id to the server or the newest leader. */
    public void acquire(String client, Content.Acquire acquire, Route route) {
        acquire(client, acquire, cast.ownerOf(client), Sending.toLeader(route));
    }

    public SentRequest acquire(String client, Content.Acquire acquire, long owner, Sending sending) {
        return ask(requests.acquire(client, acquire, owner), acquire, sending);
    }

    public void release(String client, Content.Release release, Route route) {
        release(client, release, Sending.toLeader(route));
    }

    public SentRequest release(String client, Content.Release release, Sending sending) {
        return ask(requests.release(client, release.keys(), release.token()), release, sending);
    }

    private SentRequest ask(SentRequest request, Content content, Sending sending) {
        request.keys().keys().forEach(this::addKey);
        int slot = sending.node().orElseGet(recorder.service()::defaultSlot);
        send(
                request.actor(),
                new Party.Node(slot),
                content,
                sending.route(),
                call -> endpoint.receive(slot, request, call));
        return request;
    }

    /** Reads a resource, which must have a value. */
    public void read(String client, String resource, long token, Route route) {
        access(client, resource, new Content.Read(token), route, target -> target.read(token));
    }

    /** Writes the value that the client {@linkplain #hasRead has read} plus {@code add}, or no value if that is empty. */
    public void write(String client, String resource, OptionalLong add, long token, Route route) {
        OptionalLong value = add.isPresent()
                ? OptionalLong.of(client(client).valueRead(resource).orElseThrow() + add.getAsLong())
                : OptionalLong.empty();
        Content.Write write = new Content.Write(value, token);
        access(client, resource, write, route, target -> target.write(write, add.orElse(0)));
    }

    private void access(
            String client,
            String resource,
            Content request,
            Route route,
            Function<VirtualResource, Content> operation) {
        send(client, new Party.Resource(resource), request, route, call -> {
            Content reply = operation.apply(resource(resource));
            recorder.record(List.of());
            recorder.record(List.of(network.reply(call, reply)));
        });
    }

    /** Turns a resource's check of tokens on or off. An unknown resource is created without a value. */
    public void setFencing(String resource, boolean fencing) {
        addResource(new ResourceSpec(resource, fencing, OptionalLong.empty()));
        resource(resource).setFencing(fencing);
    }

    private void send(String client, Party peer, Content request, Route route, Consumer<Call> handler) {
        Call call = new Call(client(client), peer, request, handler, route.reply(), nowNanos());
        call.client.begin(call);
        move(network.request(call), route.request());
    }

    /** Delivers a delayed message. If it is a request, its reply has the given fate. */
    public void deliver(long messageId, Fate reply) {
        Network.Packet packet = network.delayedPacket(messageId);
        packet.call().replyFate = reply;
        move(packet, Fate.DELIVERED);
    }

    /** Loses a delayed message. */
    public void drop(long messageId) {
        move(network.delayedPacket(messageId), Fate.LOST);
    }

    private void move(Network.Packet packet, Fate wanted) {
        Fate fate = wanted == Fate.DELIVERED
                        && recorder.service().isDown(packet.message().to())
                ? Fate.LOST
                : wanted;
        SceneEvent travel = network.move(packet, fate);
        if (fate == Fate.DELIVERED && !packet.isReply()) {
            recorder.announce(travel);
            packet.call().handler.accept(packet.call());
        } else {
            recorder.record(List.of(travel));
        }
    }

    /** Pauses a client, unless it is paused. Its clock runs on, and its replies wait in the network. */
    public void pause(String name) {
        VirtualClient client = client(name);
        if (!client.isPaused()) {
            client.setPaused(true);
            recorder.record(List.of(new SceneEvent.Mark(client.party(), SceneEvent.Kind.PAUSED)));
        }
    }

    /** Ends a client's pause, if it is paused, and delivers the replies that have waited for it. */
    public void resume(String name) {
        VirtualClient client = client(name);
        if (client.isPaused()) {
            client.setPaused(false);
            recorder.record(List.of(new SceneEvent.Mark(client.party(), SceneEvent.Kind.RESUMED)));
            recorder.record(network.deliverUnread(client));
        }
    }

    /** Closes a client's connection to the lock service. Its delayed reads and writes can still arrive. */
    public void disconnect(String name) {
        VirtualClient client = client(name);
        client.disconnect();
        requests.forget(name);
        endpoint.abandon(call -> call.client.equals(client));
        recorder.announce(new SceneEvent.Mark(client.party(), SceneEvent.Kind.DISCONNECTED));
        network.closeConnection(client).forEach(recorder::announce);
        service.disconnect(name);
        endpoint.show(List.of());
    }

    /** Does something {@linkplain NodeAction#changes that changes} a node. The service must be a cluster. */
    public void apply(NodeAction action, int slot) {
        if (action == NodeAction.CRASH) {
            endpoint.abandon(call -> call.peer.equals(new Party.Node(slot)));
        }
        ((LockService.Cluster) service).apply(action, slot);
        endpoint.show(List.of());
    }

    public void pass(long nanos) {
        service.pass(nanos);
        endpoint.show(List.of());
    }

    /** Advances the time without firing timers. The service must be a single server. */
    public void passLate(long nanos) {
        ((VirtualServer) service).passLate(nanos);
        endpoint.show(List.of());
    }

    /** Advances the time until the service owes this client no reply, but not beyond {@code limitNanos}. */
    public void await(String client, long limitNanos) {
        while (owesReply(client) && service.nextDueNanos() <= limitNanos) {
            service.pass(Math.max(0, service.nextDueNanos() - nowNanos()));
        }
        endpoint.show(List.of());
    }

    /** Returns whether the service has received a request from this client that it has not answered. */
    public boolean owesReply(String client) {
        return endpoint.owesReply(client);
    }

    /** Returns whether a grant with this token has ever reached the client. */
    public boolean hasReceived(String client, long token) {
        return client(client).hasReceived(token);
    }

    /** Returns whether a value of this resource has reached the client. */
    public boolean hasRead(String client, String resource) {
        return client(client).valueRead(resource).isPresent();
    }

    public long nowNanos() {
        return service.nowNanos();
    }

    /** Returns the keys in the lock table, in byte order. Unlike the scene, it has no free keys. */
    public List<ScenarioKey> lockTable() {
        return recorder.service().keys();
    }

    public SceneState scene() {
        return recorder.scene();
    }

    private SceneState sceneOf(ServiceState state) {
        Map<Key, ScenarioKey> keys = new LinkedHashMap<>(freeKeys);
        state.keys().forEach(key -> keys.put(key.key(), key));
        return new SceneState(
                state.nowNanos(),
                clients.values().stream()
                        .map(client -> client.state(state.nowNanos(), state.keys()))
                        .toList(),
                state.nodes(),
                List.copyOf(keys.values()),
                resources.values().stream().map(VirtualResource::state).toList(),
                network.delayedMessages());
    }

    /** Returns what has happened since the previous call. */
    public History drain() {
        History history = new History(recorder.drain(), endpoint.drainEffects(), List.copyOf(verdicts));
        verdicts.clear();
        return history;
    }

    private VirtualClient client(String name) {
        return Objects.requireNonNull(clients.get(name), name);
    }

    private VirtualResource resource(String name) {
        return Objects.requireNonNull(resources.get(name), name);
    }
}
