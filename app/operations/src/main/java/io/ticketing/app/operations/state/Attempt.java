package io.ticketing.app.operations.state;

import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One sending of a request to one node, and what became of it. Instants use the local monotonic clock. This record is
 * immutable.
 *
 * @param node the node's name, such as n2, or else its address
 * @param address the address to which the request was sent
 * @param queued where the server has reported the request in a queue, if it has
 * @param lostNanos when the connection ended without a reply, if it did
 * @param sender the console as the server has reported it
 * @param earlier the attempts before this one that are no longer listed, if there are any
 */
public record Attempt(
        String node,
        HostPort address,
        long sentNanos,
        RequestEntry.Frame request,
        Optional<Queued> queued,
        Optional<NodeReply> reply,
        OptionalLong lostNanos,
        Sender sender,
        Optional<Omitted> earlier) {
    private static final int MAX_LISTED = 30;

    /** The entry into a queue, in which the first waiter has the place 1. */
    public record Queued(int place, long atNanos) {}

    /**
     * How a server has reported the sender of an attempt.
     *
     * @param address the console's address, or empty
     * @param owner the owner that an event of this attempt had, or 0; on wire 0.4 the server has made it up
     */
    public record Sender(String address, long owner) {}

    /** A run of attempts, and when the first of them was sent. */
    public record Omitted(int count, long sinceNanos) {}

    static Attempt sent(String node, HostPort address, long nowNanos, RequestEntry.Frame request) {
        return new Attempt(
                node,
                address,
                nowNanos,
                request,
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                new Sender("", 0),
                Optional.empty());
    }

    /**
     * Returns the attempts with one more. Without a leader, a client tries twenty times a second. So of the attempts in
     * a row that achieved nothing, only the first and the last stay listed.
     */
    static List<Attempt> append(List<Attempt> attempts, Attempt next) {
        List<Attempt> all = new ArrayList<>(attempts);
        int size = all.size();
        if (size > 0) {
            all.set(size - 1, all.getLast().lost(next.sentNanos));
        }
        if (size >= 3 && all.subList(size - 3, size).stream().allMatch(attempt -> attempt.queued.isEmpty())) {
            omit(all, size - 2);
        } else if (size >= MAX_LISTED) {
            omit(all, 1);
        }
        all.add(next);
        return List.copyOf(all);
    }

    private static void omit(List<Attempt> all, int index) {
        Attempt gone = all.remove(index);
        Attempt heir = all.get(index);
        Omitted run = new Omitted(
                gone.omittedCount() + 1 + heir.omittedCount(),
                gone.earlier.map(Omitted::sinceNanos).orElse(gone.sentNanos));
        all.set(
                index,
                new Attempt(
                        heir.node,
                        heir.address,
                        heir.sentNanos,
                        heir.request,
                        heir.queued,
                        heir.reply,
                        heir.lostNanos,
                        heir.sender,
                        Optional.of(run)));
    }

    private int omittedCount() {
        return earlier.map(Omitted::count).orElse(0);
    }

    /** Returns whether the node may still answer. */
    public boolean isOpen() {
        return reply.isEmpty() && lostNanos.isEmpty();
    }

    /** Returns whether this attempt, or one that is no longer listed before it, may have had an effect without a reply. */
    boolean mayHaveLostReply() {
        return lostNanos.isPresent()
                || earlier.isPresent()
                || reply.filter(said -> said.kind() == NodeReply.Kind.UNDECIDED).isPresent();
    }

    /** Returns when the request lost its place in this node's queue without an outcome, if it did. */
    public OptionalLong placeLostNanos() {
        if (queued.isEmpty()) {
            return OptionalLong.empty();
        }
        return reply.filter(NodeReply::isTurnedAway)
                .map(away -> OptionalLong.of(away.atNanos()))
                .orElse(lostNanos);
    }

    Attempt answered(NodeReply answer) {
        return new Attempt(
                node, address, sentNanos, request, queued, Optional.of(answer), OptionalLong.empty(), sender, earlier);
    }

    Attempt lost(long nowNanos) {
        return isOpen()
                ? new Attempt(
                        node, address, sentNanos, request, queued, reply, OptionalLong.of(nowNanos), sender, earlier)
                : this;
    }

    /** Keeps the first place that was reported, because later ones only show how the queue has moved. */
    Attempt queuedAt(int place, long atNanos) {
        return queued.isPresent()
                ? this
                : new Attempt(
                        node,
                        address,
                        sentNanos,
                        request,
                        Optional.of(new Queued(place, Math.max(atNanos, sentNanos))),
                        reply,
                        lostNanos,
                        sender,
                        earlier);
    }

    Attempt seenFrom(String client, long owner) {
        Sender reported = new Sender(client, owner == 0 ? sender.owner : owner);
        return client.isEmpty()
                ? this
                : new Attempt(node, address, sentNanos, request, queued, reply, lostNanos, reported, earlier);
    }
}
