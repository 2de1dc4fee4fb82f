package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.faults.clients.ClientExperience.Occurrences;
import io.ticketing.server.relay.RelayedRequest;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Sums up a {@link ClientExperience} from entries in any order. The lock of {@link ClientTraffic} guards it. */
final class ExperienceTally {
    private final Set<Integer> nodes = new HashSet<>();
    private final Map<Hardship, Occurrences> hardships = new EnumMap<>(Hardship.class);
    private long grants;
    private long newestRequestId;
    private OptionalLong servedNanos = OptionalLong.empty();
    private OptionalLong lastRequestNanos = OptionalLong.empty();
    private LooseEnds.Reply lastReply = LooseEnds.Reply.SUCCESS;
    /** When the newest request was sent, or the newest reply arrived. */
    private OptionalLong exchangedNanos = OptionalLong.empty();

    private OptionalLong cutNanos = OptionalLong.empty();
    private OptionalLong unreleasedUntilNanos = OptionalLong.empty();

    void connected(int node) {
        nodes.add(node);
    }

    void requested(RelayedRequest request) {
        newestRequestId = Math.max(newestRequestId, request.id());
        lastRequestNanos = Instants.later(lastRequestNanos, request.atNanos());
        exchanged(LooseEnds.Reply.MISSING, request.atNanos());
    }

    void exchanged(LooseEnds.Reply reply, long atNanos) {
        if (isNotBefore(atNanos, exchangedNanos)) {
            lastReply = reply;
            exchangedNanos = OptionalLong.of(atNanos);
        }
    }

    void cut(long atNanos) {
        cutNanos = Instants.later(cutNanos, atNanos);
    }

    /** Notes a lock that the newest process has not released. Only the tally of a snapshot gets these. */
    void unreleased(long leaseEndNanos) {
        unreleasedUntilNanos = Instants.later(unreleasedUntilNanos, leaseEndNanos);
    }

    private static boolean isNotBefore(long nanos, OptionalLong otherNanos) {
        return nanos - otherNanos.orElse(nanos) >= 0;
    }

    boolean hasRequests() {
        return lastRequestNanos.isPresent();
    }

    long grants() {
        return grants;
    }

    long newestRequestId() {
        return newestRequestId;
    }

    void served(long sentNanos) {
        servedNanos = Instants.later(servedNanos, sentNanos);
    }

    void granted(long sentNanos) {
        grants++;
        served(sentNanos);
    }

    void suffered(Hardship hardship, long atNanos) {
        hardships.merge(hardship, new Occurrences(1, atNanos, atNanos), ExperienceTally::sum);
    }

    void add(ExperienceTally other) {
        nodes.addAll(other.nodes);
        other.hardships.forEach((hardship, times) -> hardships.merge(hardship, times, ExperienceTally::sum));
        grants += other.grants;
        newestRequestId = Math.max(newestRequestId, other.newestRequestId);
        other.servedNanos.ifPresent(this::served);
        other.lastRequestNanos.ifPresent(nanos -> lastRequestNanos = Instants.later(lastRequestNanos, nanos));
        other.exchangedNanos.ifPresent(nanos -> exchanged(other.lastReply, nanos));
        other.cutNanos.ifPresent(this::cut);
    }

    private static Occurrences sum(Occurrences one, Occurrences other) {
        return new Occurrences(
                one.count() + other.count(),
                Instants.earlier(one.firstNanos(), other.firstNanos()),
                Instants.later(one.lastNanos(), other.lastNanos()));
    }

    ClientExperience toExperience(int processes, Condition condition, OptionalLong endedNanos) {
        LooseEnds ends = new LooseEnds(
                lastReply,
                unreleasedUntilNanos.stream().anyMatch(nanos -> isNotBefore(nanos, lastRequestNanos)),
                cutNanos.stream()
                        .filter(nanos -> isNotBefore(nanos, exchangedNanos))
                        .findFirst(),
                endedNanos);
        return new ClientExperience(
                grants, servedNanos, lastRequestNanos, nodes, processes, condition, hardships, ends);
    }
}
