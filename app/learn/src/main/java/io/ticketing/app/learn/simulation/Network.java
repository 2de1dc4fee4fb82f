package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Carries the clients' requests and their replies, and keeps those that are delayed. */
final class Network {
    /** A message and the call that it belongs to. */
    record Packet(Message message, Call call) {
        boolean isReply() {
            return message.to() instanceof Party.Client;
        }
    }

    private final Map<Long, Packet> delayed = new TreeMap<>();

    /** The delayed replies that only wait for their paused client. */
    private final Set<Long> unread = new HashSet<>();

    private long lastId;

    long nextId() {
        return ++lastId;
    }

    Packet request(Call call) {
        return new Packet(new Message(nextId(), call.client.party(), call.peer, call.request), call);
    }

    /** Sends the reply to a call. */
    SceneEvent reply(Call call, Content reply) {
        return move(new Packet(new Message(nextId(), call.peer, call.client.party(), reply), call), call.replyFate);
    }

    /** Moves a packet. A delivered reply reaches its client here; the caller hands a request to its receiver. */
    SceneEvent move(Packet packet, Fate wanted) {
        long id = packet.message().id();
        Call call = packet.call();
        boolean wasDelayed = delayed.remove(id) != null;
        boolean staysUnread = wanted == Fate.DELIVERED && packet.isReply() && call.client.isPaused();
        if (staysUnread) {
            unread.add(id);
        }
        Fate fate = staysUnread ? Fate.DELAYED : wanted;
        switch (fate) {
            case DELAYED -> delayed.put(id, packet);
            case LOST -> call.isLost = true;
            case DELIVERED -> {
                if (packet.isReply()) {
                    call.client.receive(call, packet.message().content());
                }
            }
        }
        return new SceneEvent.Travel(packet.message(), wasDelayed, fate);
    }

    List<SceneEvent> deliverUnread(VirtualClient client) {
        return moveAll(
                packet -> packet.call().client.equals(client)
                        && unread.contains(packet.message().id()),
                Fate.DELIVERED);
    }

    /** Drops the delayed messages between this client and the lock service. */
    List<SceneEvent> closeConnection(VirtualClient client) {
        return moveAll(
                packet -> packet.call().client.equals(client) && packet.call().isToService(), Fate.LOST);
    }

    private List<SceneEvent> moveAll(Predicate<Packet> which, Fate fate) {
        List<SceneEvent> events = new ArrayList<>();
        for (Packet packet : delayed.values().stream().filter(which).toList()) {
            events.add(move(packet, fate));
        }
        return events;
    }

    Packet delayedPacket(long id) {
        return Objects.requireNonNull(delayed.get(id), "The message is not delayed.");
    }

    List<Message> delayedMessages() {
        return delayed.values().stream().map(Packet::message).toList();
    }
}
