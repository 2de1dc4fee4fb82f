package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.HolderRole;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraphBuilder;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedHolder;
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
 * Finds clients that wait for each other, or for themselves. The server knows nothing about a client's threads, so one
 * thread may be working while another waits. A cycle through a multi-threaded client must therefore last longer before
 * it is reported, and is then labelled as a guess.
 */
final class DeadlockCheck implements Check {
    /**
     * How long a cycle of waiting clients must last to be reported if it is certainly a deadlock. This is shorter than
     * the five seconds after which many clients time out and retry.
     */
    private static final long CERTAIN_CYCLE_NANOS = 7 * SECOND / 2;

    /** This is shorter than the time after which each hold of the cycle would be reported as hanging. */
    private static final long UNCERTAIN_CYCLE_NANOS = 8 * SECOND;

    /**
     * How long a cycle of waiting clients is remembered after it was last seen. A cycle breaks briefly whenever a wait
     * times out and is retried.
     */
    private static final long RETRY_NANOS = 3 * SECOND;

    /** An expiry within this time shows that holders forget releases, which explains a cycle without a deadlock. */
    private static final long FORGETFUL_NANOS = 60 * SECOND;

    /** The time that a client and the network add to the work between two of its requests. */
    private static final long JITTER_NANOS = SECOND;

    /** A request this soon after a grant may be nested in that hold, however short the usual holds are. */
    private static final long NESTED_NANOS = 2 * SECOND;

    private static final int MAX_CYCLES = 1_000;

    /** The recently seen cycles of waiting clients, keyed by the fencing tokens of the grants in each cycle. */
    private final Map<Set<Long>, Cycle> cycles = new BoundedMap<>(MAX_CYCLES, false);

    /**
     * The evidence that each holder in a cycle is also the one that waits for the next key: both requests have the same
     * owner id, the same client or only the same host. The strongest evidence comes first.
     */
    private enum Proof {
        SAME_OWNERS,
        SAME_CLIENTS,
        SAME_HOSTS
    }

    private record Cycle(List<Key> keys, Proof proof, boolean isNested, long closedNanos, long seenNanos) {}

    @Override
    public void examine(CheckRound now) {
        Map<Key, BlockedGrant> grants = new HashMap<>();
        now.blockedGrants()
                .filter(grant -> !grant.profile().isMeantToStay())
                .forEach(grant -> grants.put(grant.key(), grant));
        List<Client> waiting =
                now.blockers().stream().filter(client -> client.openWaits() > 0).toList();
        if (!waiting.isEmpty()) {
            noteCycles(grants, client -> client, false, now);
            waiting.forEach(client -> noteWaitsForOwnKeys(client, now));
        }
        boolean hasWire04 = now.tracker().queues().all().stream()
                .anyMatch(wait -> wait.queued().wire() == WireVersion.V0_4);
        if (hasWire04 && now.blockers().size() > 1) {
            Map<String, Client> byHost = new HashMap<>();
            UnaryOperator<Client> firstOfHost =
                    client -> client.host().isEmpty() ? client : byHost.computeIfAbsent(client.host(), _ -> client);
            noteCycles(grants, firstOfHost, true, now);
        }
        cycles.entrySet()
                .removeIf(each -> !now.isWithin(RETRY_NANOS, each.getValue().seenNanos())
                        || isBroken(each.getValue(), each.getKey(), grants));
        for (Cycle cycle : cycles.values()) {
            List<BlockedGrant> members = membersAt(cycle.keys(), grants);
            if (hasLasted(cycle, members, now)
                    && cycle.keys().stream().allMatch(key -> now.causeAt(key).isEmpty())) {
                report(cycle, members, now);
            }
        }
    }

    private static boolean isBroken(Cycle cycle, Set<Long> tokens, Map<Key, BlockedGrant> grants) {
        return !grants.keySet().containsAll(cycle.keys())
                || !tokens.containsAll(tokensOf(membersAt(cycle.keys(), grants)));
    }

    private static List<BlockedGrant> membersAt(List<Key> keys, Map<Key, BlockedGrant> grants) {
        return keys.stream().map(key -> Objects.requireNonNull(grants.get(key))).toList();
    }

    /**
     * Records the cycles of waiting clients among these grants. Protocol version 0.4 does not reveal which connections
     * belong to one program, so for that version a cycle between hosts is recorded too, as a guess.
     */
    private void noteCycles(
            Map<Key, BlockedGrant> grants, UnaryOperator<Client> together, boolean isByHost, CheckRound now) {
        for (WaitCycle cycle : WaitGraphBuilder.cyclesAmong(grants.keySet(), together, now.tracker(), now.nanos())) {
            List<BlockedGrant> members =
                    membersAt(cycle.links().stream().map(WaitLink::key).toList(), grants);
            List<Wait> waits = cycle.links().stream().map(WaitLink::request).toList();
            if (isRetry(members, waits, now)) {
                continue;
            }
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
     * Records a cycle if the client waits for keys that it holds itself. In a deadlock within one program, each thread
     * has one wait, which began within the usual hold time. If there are more waits, or they began later, other threads
     * are merely queued behind a slow thread.
     */
    private void noteWaitsForOwnKeys(Client client, CheckRound now) {
        List<BlockedGrant> own = new ArrayList<>();
        List<Wait> waits = new ArrayList<>();
        for (BlockedGrant grant : now.blockedBy(client)) {
            List<Wait> itself = waitsOfHolder(grant, now);
            if (!itself.isEmpty()) {
                own.add(grant);
                waits.addAll(itself);
            }
        }
        if (own.isEmpty() || waits.size() > own.size()) {
            return;
        }
        // A single wait is no deadlock if this client's threads are known to take turns, or if the wait has the same
        // owner id as the hold. Such a wait on another connection is a retry or comes from a forked process.
        if (own.size() == 1
                && (client.queuesBehindItself()
                        || own.getFirst().hold().mayQueueBehindItself()
                        || waits.getFirst().owner() == own.getFirst().holder().owner())) {
            return;
        }
        if (IntStream.range(0, own.size()).allMatch(each -> beganInTime(waits.get(each), own.get(each)))
                || cycles.containsKey(tokensOf(own))) {
            note(own, waits, Proof.SAME_CLIENTS, now);
        }
    }

    private static boolean beganInTime(Wait wait, BlockedGrant own) {
        long afterNanos = wait.queuedNanos() - own.grantedNanos();
        long usualNanos = own.profile().typicalHold().map(TypicalHold::p90Nanos).orElse(0L);
        return afterNanos >= 0 && afterNanos <= Math.max(NESTED_NANOS, usualNanos);
    }

    private void note(List<BlockedGrant> members, List<Wait> waits, Proof proof, CheckRound now) {
        long closedNanos = LongStream.concat(
                        members.stream().mapToLong(BlockedGrant::grantedNanos),
                        waits.stream().mapToLong(Wait::queuedNanos))
                .max()
                .orElseThrow();
        List<Key> keys =
                BlockedGrant.keysOf(members).stream().distinct().sorted().toList();
        cycles.merge(
                tokensOf(members),
                new Cycle(keys, proof, isNested(members, waits), closedNanos, now.nanos()),
                (first, again) -> new Cycle(
                        keys,
                        Collections.min(List.of(first.proof(), proof)),
                        first.isNested() || again.isNested(),
                        first.closedNanos(),
                        again.seenNanos()));
    }

    /**
     * A new leader takes the connection of a retry, or of a forked sibling, for that of an earlier grant with the same
     * owner. That holder then seems to wait for itself.
     */
    private boolean isRetry(List<BlockedGrant> members, List<Wait> waits, CheckRound now) {
        ObservedHolder holder = members.getFirst().holder();
        return members.size() == 1
                && waits.getFirst().owner() == holder.owner()
                && now.tracker().coverage().hasOutage(holder.grantedNanos(), now.nanos())
                && !cycles.containsKey(tokensOf(members));
    }

    private static Set<Long> tokensOf(List<BlockedGrant> grants) {
        return grants.stream().map(grant -> grant.holder().fencingToken()).collect(Collectors.toSet());
    }

    private boolean hasLasted(Cycle cycle, List<BlockedGrant> members, CheckRound now) {
        long lastedNanos = now.tracker().coverage().observedNanos(cycle.closedNanos(), cycle.seenNanos());
        if (isCertain(cycle, members)) {
            return lastedNanos >= CERTAIN_CYCLE_NANOS;
        }
        return cycle.seenNanos() == now.nanos()
                && lastedNanos >= UNCERTAIN_CYCLE_NANOS
                && cycle.isNested()
                && fitsDeadlock(members, now)
                && !mayLeadShards(members, now)
                && !mayBeDuplicates(members)
                && members.stream().noneMatch(BlockedGrant::isWithinUsualTime)
                && (members.size() > 1 || !members.getFirst().isTolerated());
    }

    /**
     * Returns whether each holder has asked for another key of the cycle within its usual hold time, as nested code does,
     * and the cycle had closed by the end of the last of those times. A later request comes from another thread, while the
     * first one is stalled.
     */
    private static boolean isNested(List<BlockedGrant> members, List<Wait> waits) {
        long lastEndNanos = members.stream()
                .flatMap(held -> usualEndNanos(held).stream())
                .max(Long::compare)
                .orElse(Long.MAX_VALUE);
        return members.stream()
                .allMatch(held -> held.demand().firstNanos() <= lastEndNanos
                        && usualEndNanos(held)
                                .map(endNanos -> hasAskedBy(endNanos, held.client(), members, waits))
                                .orElse(true));
    }

    private static boolean hasAskedBy(long endNanos, Client holder, List<BlockedGrant> members, List<Wait> waits) {
        return waits.stream()
                .filter(wait -> wait.client().host().equals(holder.host()))
                .anyMatch(wait -> members.stream()
                        .anyMatch(wanted -> wait.queued().keys().contains(wanted.key())
                                && wanted.demand().firstAskedNanos(wait) <= endNanos));
    }

    private static Optional<Long> usualEndNanos(BlockedGrant grant) {
        return grant.profile()
                .typicalHold()
                .map(usual -> grant.grantedNanos() + usual.longestOrdinaryNanos() + JITTER_NANOS);
    }

    /** Threads also wait in a cycle behind releases that they forgot, and behind holds that are slow for everybody. */
    private static boolean fitsDeadlock(List<BlockedGrant> members, CheckRound now) {
        return members.stream().allMatch(grant -> {
            Tally recent = grant.hold().pattern().ledger().since(now.nanos() - FORGETFUL_NANOS, now.nanos());
            return !recent.has(Item.EXPIRIES) && recent.meanHoldNanos() < UNCERTAIN_CYCLE_NANOS;
        });
    }

    /** Where shards are divided among the instances, each leads some and stands by for all the others. */
    private static boolean mayLeadShards(List<BlockedGrant> members, CheckRound now) {
        return BlockedGrant.clientsOf(members).size() > 1
                && members.stream()
                        .allMatch(grant -> grant.hold().role() != HolderRole.WORKER
                                && grant.hold().isHarmless()
                                && grant.client().openWaits() > 1
                                && waitsOfHolder(grant, now).isEmpty());
    }

    /** Consumers that get each other's messages again wait for each other's markers. */
    private static boolean mayBeDuplicates(List<BlockedGrant> members) {
        return members.stream()
                .allMatch(grant -> grant.profile().declared().isEmpty()
                        && grant.hold().usage().leavesNewKeys()
                        && !grant.demand().isStuck());
    }

    private static List<Wait> waitsOfHolder(BlockedGrant grant, CheckRound now) {
        return now.tracker().queues().at(grant.key()).stream()
                .filter(wait -> wait.client().equals(grant.client()))
                .toList();
    }

    private static boolean isCertain(Cycle cycle, List<BlockedGrant> members) {
        return cycle.proof() == Proof.SAME_OWNERS
                || (cycle.proof() == Proof.SAME_CLIENTS
                        && BlockedGrant.clientsOf(members).size() > 1
                        && members.stream().noneMatch(grant -> grant.client().isConcurrent()));
    }

    private void report(Cycle cycle, List<BlockedGrant> members, CheckRound now) {

        List<Client> clients = BlockedGrant.clientsOf(members);
        // Suggest releasing the newest grant, because its holder loses the least work.
        BlockedGrant youngest = Collections.max(members, Comparator.comparingLong(BlockedGrant::grantedNanos));
        NextStep release = new NextStep.Release(List.of(youngest.state()));
        Symptom symptom = new Symptom(
                        FindingKind.DEADLOCK, Set.copyOf(cycle.keys()), Severity.WARNING, cycle.closedNanos())
                .withSubject(cycle.keys().getFirst())
                .clients(clients)
                .count("clients", clients.size())
                .count("keys", cycle.keys().size())
                .seconds("lastedSeconds", now.nanos() - cycle.closedNanos());
        if (clients.size() > 1) {
            List<ClientSnapshot> hosts = FindingMessage.hosts(clients);
            symptom.addSentence("deadlock.cycle", clients.size(), cycle.keys())
                    .addSentence("deadlock.hosts", hosts, hosts.size());
        } else {
            symptom.addSentence("deadlock.own", clients.getFirst().snapshot(), cycle.keys());
        }
        if (isCertain(cycle, members)) {
            symptom.withAdvice(release, members.size() > 1 ? "deadlock.advice" : "deadlock.advice.own", youngest.key());
        } else {
            symptom.addSentence(
                    cycle.proof() == Proof.SAME_HOSTS
                            ? "deadlock.guess.hosts"
                            : clients.size() > 1 ? "deadlock.guess" : "deadlock.guess.own",
                    FindingMessage.span(now.nanos() - cycle.closedNanos()));
            if (youngest.isReleasable()) {
                symptom.withAdvice(release, "deadlock.advice.guess", youngest.key());
            } else {
                symptom.withAdvice(new NextStep.ShowTimeline(youngest.key()), "deadlock.advice.ask");
            }
        }
        now.reportHolds(symptom, members);
    }
}
