package io.ticketing.app.drills.faults.clients;

import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What one client has been through. Unlike its waits and holds, none of it is dropped to bound the memory. Instants are
 * values of {@link System#nanoTime}.
 *
 * @param grants how many grants have reached the client
 * @param servedNanos when it sent the newest acquire to which it got a node's own grant or time-out
 * @param lastRequestNanos when it last sent an acquire or the release of a granted lock
 * @param nodes the nodes that it has connected to
 * @param processes how many processes have followed each other as this client; 0 if none was found
 * @param hardships when each hardship happened to it
 */
public record ClientExperience(
        long grants,
        OptionalLong servedNanos,
        OptionalLong lastRequestNanos,
        Set<Integer> nodes,
        int processes,
        Condition condition,
        Map<Hardship, Occurrences> hardships,
        LooseEnds looseEnds) {
    public static final ClientExperience NONE = new ClientExperience(
            0, OptionalLong.empty(), OptionalLong.empty(), Set.of(), 0, Condition.SILENT, Map.of());

    public ClientExperience {
        nodes = Set.copyOf(nodes);
        hardships = Map.copyOf(hardships);
    }

    /** Creates the experience of a client that has no loose ends. */
    public ClientExperience(
            long grants,
            OptionalLong servedNanos,
            OptionalLong lastRequestNanos,
            Set<Integer> nodes,
            int processes,
            Condition condition,
            Map<Hardship, Occurrences> hardships) {
        this(grants, servedNanos, lastRequestNanos, nodes, processes, condition, hardships, LooseEnds.NONE);
    }

    /** What a client is doing now. The first constant that applies is its condition. */
    public enum Condition {
        /** It was one of a changing number of short-lived processes or connections, and others of them have come since. */
        SUCCEEDED,
        /** Its last process has ended. */
        ENDED,
        /** A reply was dropped, and it has sent no request since and keeps that connection open. */
        AWAITS_LOST_REPLY,
        /** It waits for a reply that a node has not sent yet, or that is being delayed. */
        AWAITS_REPLY,
        /** It has no open request. */
        SILENT
    }

    /** How often a hardship has reached a client, and when it did so first and last. */
    public record Occurrences(long count, long firstNanos, long lastNanos) {}

    /** Returns whether a node has decided an acquire that the client sent at or after this instant. */
    public boolean isServedSince(long nanos) {
        return servedNanos.isPresent() && servedNanos.getAsLong() - nanos >= 0;
    }
}
