package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.blocking.WaitCycle;
import io.ticketing.app.insight.blocking.WaitGraphBuilder;
import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.Wait;
import io.ticketing.app.insight.pattern.UsualHold;
import io.ticketing.app.state.BoundedMap;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds clients that wait for each other, or for themselves. The server does not know threads: if a client has several, one may be working
 * while another waits. Such a cycle has to last longer before it counts, and is worded as a guess.
 */
final class DeadlockCheck implements Check {
    /** This is less than the five seconds after which many clients give up and try again. */
    private static final long CLEAR_CYCLE_NANOS = 7 * SECOND / 2;

    private static final long DOUBTFUL_CYCLE_NANOS = 10 * SECOND;

    /** A cycle opens for a moment each time that a wait times out and is repeated. */
    private static final long RETRY_NANOS = 3 * SECOND;

    private static final long RECURRENCE_NANOS = 60 * SECOND;
    private static final int MAX_CYCLES = 1_000;

    /** The cycles that were seen lately, by the tokens of their grants. */
    private final Map<Set<Long>, Cycle> cycles = new BoundedMap<>(MAX_CYCLES, false);

    private final Map<Set<Key>, Long> reportedNanos = new BoundedMap<>(MAX_CYCLES, false);

    /** What those who hold and those who wait are known to have in common, the strongest proof first. */
    private enum Proof {
        SAME_OWNERS,
        SAME_CLIENTS,
        SAME_HOSTS
    }

    private record Cycle(List<Key> keys, Proof proof, long closedNanos, long seenNanos) {}

    @Override
    public FindingKind kind() {
        return FindingKind.DEADLOCK;
    }

    @Override
    public void examine(Examination now) {
        Map<Key, BlockedGrant> grants = new HashMap<>();
        now.blockers().forEach(client -> now.blockedBy(client).forEach(grant -> grants.put(grant.key(), grant)));
        List<Client> waiting =
                now.blockers().stream().filter(client -> client.openWaits() > 0).toList();
        if (!waiting.isEmpty()) {
            noteCycles(grants, client -> client, false, now);
            waiting.forEach(client -> noteWaitsForOwnKeys(client, now));
        }
        if (now.blockers().size() > 1) {
            Map<String, Client> byHost = new HashMap<>();
            noteCycles(
                    grants,
                    client -> client.host().isEmpty() ? client : byHost.computeIfAbsent(client.host(), _ -> client),
                    true,
                    now);
        }
        cycles.entrySet()
                .removeIf(each -> !now.isWithin(RETRY_NANOS, each.getValue().seenNanos())
                        || !each.getValue().keys().stream()
                                .allMatch(key -> grants.containsKey(key)
                                        && each.getKey()
                                                .contains(now.seen()
                                                        .tracker()
                                                        .keys()
                                                        .token(key))));
        for (Cycle cycle : cycles.values()) {
            List<BlockedGrant> members = cycle.keys().stream()
                    .map(key -> Objects.requireNonNull(grants.get(key)))
                    .toList();
            if (hasLasted(cycle, members, now)
                    && cycle.keys().stream().allMatch(key -> now.causeAt(key).isEmpty())) {
                report(cycle, members, now);
            }
        }
    }

    /** Wire 0.4 does not say which connections are one program, so there a cycle between hosts counts too, as a guess. */
    private void noteCycles(
            Map<Key, BlockedGrant> grants, UnaryOperator<Client> together, boolean isByHost, Examination now) {
        for (WaitCycle cycle : WaitGraphBuilder.cyclesAmong(
                grants.keySet(), together, now.seen().tracker(), now.nanos())) {
            List<BlockedGrant> members = cycle.links().stream()
                    .map(link -> Objects.requireNonNull(grants.get(link.key())))
                    .toList();
            List<Wait> waits = cycle.links().stream().map(WaitLink::request).toList();
            if (!isByHost) {
                note(members, waits, cycle.certain() ? Proof.SAME_OWNERS : Proof.SAME_CLIENTS, now);
            } else if (cycle.links().stream()
                    .allMatch(
                            link -> link.waits() == 1 && link.request().queued().wire() == WireVersion.V0_4)) {
                note(members, waits, Proof.SAME_HOSTS, now);
            }
        }
    }

    /**
     * Each thread of a deadlock within one program has one wait, which it began during its usual work. More waits, or later ones, are those of
     * other threads behind a slow one.
     */
    private void noteWaitsForOwnKeys(Client client, Examination now) {
        List<BlockedGrant> own = new ArrayList<>();
        List<Wait> waits = new ArrayList<>();
        for (BlockedGrant grant : now.blockedBy(client)) {
            List<Wait> itself = now.seen().tracker().queues().of(new Subject.OfKey(grant.key())).stream()
                    .filter(wait -> wait.client().equals(client))
                    .toList();
            if (!itself.isEmpty()) {
                own.add(grant);
                waits.addAll(itself);
            }
        }
        if (own.isEmpty() || waits.size() > own.size()) {
            return;
        }
        // The holder's own owner over another connection is a retry, or a forked twin.
        if (own.size() == 1
                && (client.queuesBehindItself()
                        || waits.getFirst().owner() == own.getFirst().holder().owner())) {
            return;
        }
        boolean beganInTime = IntStream.range(0, own.size()).allMatch(each -> {
            long afterNanos =
                    waits.get(each).sinceNanos() - own.get(each).holder().grantedNanos();
            return afterNanos >= 0
                    && afterNanos
                            <= Math.max(
                                    2 * SECOND,
                                    now.usualHold(own.get(each).key())
                                            .map(UsualHold::longNanos)
                                            .orElse(0L));
        });
        if (beganInTime || cycles.containsKey(tokensOf(own))) {
            note(own, waits, Proof.SAME_CLIENTS, now);
        }
    }

    private void note(List<BlockedGrant> members, List<Wait> waits, Proof proof, Examination now) {
        long closedNanos = LongStream.concat(
                        members.stream().mapToLong(grant -> grant.holder().grantedNanos()),
                        waits.stream().mapToLong(Wait::sinceNanos))
                .max()
                .orElseThrow();
        List<Key> keys =
                Examination.keysOf(members).stream().distinct().sorted().toList();
        cycles.merge(
                tokensOf(members),
                new Cycle(keys, proof, closedNanos, now.nanos()),
                (first, again) -> new Cycle(
                        keys, Collections.min(List.of(first.proof(), proof)), first.closedNanos(), again.seenNanos()));
    }

    private static Set<Long> tokensOf(List<BlockedGrant> grants) {
        return grants.stream().map(grant -> grant.holder().fencingToken()).collect(Collectors.toSet());
    }

    private boolean hasLasted(Cycle cycle, List<BlockedGrant> members, Examination now) {
        Long reported = reportedNanos.get(Set.copyOf(cycle.keys()));
        if (reported != null && now.isWithin(RECURRENCE_NANOS, reported)) {
            return true;
        }
        long lastedNanos = now.seen().tracker().coverage().observedNanos(cycle.closedNanos(), cycle.seenNanos());
        if (isClear(cycle, members)
                || members.stream().allMatch(grant -> isOverdue(grant, 10, now).orElse(false))) {
            return lastedNanos >= CLEAR_CYCLE_NANOS;
        }
        return lastedNanos >= DOUBTFUL_CYCLE_NANOS
                && members.stream().allMatch(grant -> isOverdue(grant, 3, now).orElse(true));
    }

    private static Optional<Boolean> isOverdue(BlockedGrant grant, int times, Examination now) {
        return now.usualHold(grant.key()).map(usual -> usual.isExceeded(times, now.heldNanos(grant)));
    }

    private static boolean isClear(Cycle cycle, List<BlockedGrant> members) {
        return cycle.proof() == Proof.SAME_OWNERS
                || (cycle.proof() == Proof.SAME_CLIENTS
                        && clientsOf(members).size() > 1
                        && members.stream().noneMatch(grant -> grant.client().isConcurrent()));
    }

    private static List<Client> clientsOf(List<BlockedGrant> members) {
        return members.stream().map(BlockedGrant::client).distinct().toList();
    }

    private void report(Cycle cycle, List<BlockedGrant> members, Examination now) {
        reportedNanos.put(Set.copyOf(cycle.keys()), now.nanos());
        List<Client> clients = clientsOf(members);
        // The youngest grant has the least work behind it.
        BlockedGrant youngest = Collections.max(
                members, Comparator.comparingLong(grant -> grant.holder().grantedNanos()));
        Symptom symptom = new Symptom(kind(), Set.copyOf(cycle.keys()), Severity.WARNING, cycle.closedNanos())
                .about(cycle.keys().getFirst())
                .keys(cycle.keys())
                .clients(clients)
                .count("clients", clients.size())
                .count("keys", cycle.keys().size())
                .seconds("lastedSeconds", now.nanos() - cycle.closedNanos())
                .advises(
                        Examination.release(List.of(youngest)),
                        clients.size() > 1 || members.size() > 1 ? "deadlock.advice" : "deadlock.advice.own",
                        youngest.key())
                .chart(() -> now.demandChart(cycle.keys()));
        if (clients.size() > 1) {
            symptom.says("deadlock.cycle", clients.size(), cycle.keys());
        } else {
            symptom.says("deadlock.own", clients.getFirst().party(), cycle.keys());
        }
        if (!isClear(cycle, members)) {
            symptom.says(
                    cycle.proof() == Proof.SAME_HOSTS ? "deadlock.guess.hosts" : "deadlock.guess",
                    Sentence.span(now.nanos() - cycle.closedNanos()));
        }
        now.reportCause(Victims.of(members, now).describe(symptom));
    }

    /** Clients that give up often meet again at once, which is still the same trouble. */
    @Override
    public long lingerNanos() {
        return 2 * SECOND;
    }
}
