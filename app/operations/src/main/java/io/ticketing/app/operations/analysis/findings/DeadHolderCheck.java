package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds a client that has disconnected and still holds keys. A holder that has not yet connected to a new leader is not
 * reported, because none of its connections was seen to close.
 */
final class DeadHolderCheck implements Check {
    /**
     * How long a client must stay disconnected to be reported. A client that only lost its connection reconnects
     * sooner.
     */
    private static final long GRACE_NANOS = 3 * SECOND;

    private static final long COMMAND_EXITS_NANOS = 2 * SECOND;
    private static final int MAX_SUSPECTS = 1_000;

    private final Set<Client> suspects = Collections.newSetFromMap(new BoundedMap<>(MAX_SUSPECTS, false));

    @Override
    public FindingKind kind() {
        return FindingKind.DEAD_HOLDER;
    }

    @Override
    public void disconnected(Client client) {
        suspects.add(client);
    }

    @Override
    public void examine(CheckRound now) {
        now.blockers().stream().filter(Client::isDisconnected).forEach(suspects::add);
        suspects.removeIf(client -> !client.isDisconnected());
        for (Client client : List.copyOf(suspects)) {
            if (now.nanos() - client.disconnectedNanos() >= GRACE_NANOS && client.openWaits() <= 0) {
                examine(client, now);
            }
        }
    }

    private void examine(Client client, CheckRound now) {
        KeysByClient.ClientKeys held = now.observations().client().of(client, now.nanos());
        List<ReportedKey> keys = held.keys().stream()
                .filter(key ->
                        !key.isExpiredAt(now.nanos()) && now.causeAt(key.key()).isEmpty())
                // A relay also sees the connections close when their node dies, which says nothing about the client.
                .filter(key ->
                        !now.state().nodes().isRelay() || holder(key).presence() != ObservedHolder.Presence.NOT_SEEN)
                .sorted(Comparator.comparing(ReportedKey::key))
                .toList();
        if (keys.isEmpty() || isCommand(client, keys)) {
            if (now.observations().client().countedNanos() > client.disconnectedNanos()) {
                suspects.remove(client);
            }
        } else if (keys.stream().noneMatch(key -> holder(key).presence() == ObservedHolder.Presence.CONNECTED)) {
            report(client, keys, held.count() - held.keys().size() + keys.size(), now);
        }
    }

    /**
     * Returns whether a disconnected client looks like the {@code ticketing acquire} command, which takes one grant,
     * exits at once, and releases later from another process. If the disconnect was not observed, any client with only
     * one grant looks like that command.
     */
    static boolean isCommand(Client client, List<ReportedKey> keys) {
        ObservedHolder first = holder(keys.getFirst());
        return client.isDisconnected()
                && client.grants() <= 1
                && keys.stream().allMatch(key -> holder(key).fencingToken() == first.fencingToken())
                && (!client.wasDisconnectSeen()
                        || client.disconnectedNanos() - first.grantedNanos() < COMMAND_EXITS_NANOS);
    }

    private void report(Client client, List<ReportedKey> held, int count, CheckRound now) {
        List<BlockedGrant> blocked = now.blockedBy(client).stream()
                .filter(grant -> grant.lastWantedNanos() > client.disconnectedNanos())
                .toList();
        BlockedClients clients = BlockedClients.of(blocked, now);
        List<Key> keys = held.stream().map(ReportedKey::key).toList();
        if (blocked.stream().noneMatch(BlockedGrant::wasWaitedFor) && areLeftToExpire(keys, now)) {
            return;
        }
        boolean isWanted = clients.areStillBlocked(now.isActive(kind(), client), now);
        long leftNanos = held.stream()
                .mapToLong(key -> holder(key).leaseEndsNanos() - now.nanos())
                .max()
                .orElseThrow();
        NextStep.Release release = releaseOf(held, Set.copyOf(CheckRound.keysOf(blocked)));
        Symptom symptom = new Symptom(
                        kind(), client, isWanted ? Severity.WARNING : Severity.NOTICE, client.disconnectedNanos())
                .withSubject(now.subjectOf(keys))
                .keys(CheckRound.keysOf(blocked))
                .keys(keys)
                .clients(List.of(client))
                .addSentence(
                        client.wasDisconnectSeen() ? "dead.seen" : "dead.unseen",
                        client.snapshot(),
                        FindingMessage.time(client.disconnectedNanos()),
                        count,
                        now.keysOrPatterns(keys),
                        FindingMessage.span(leftNanos))
                .count("keys", count)
                .seconds("leaseLeftSeconds", leftNanos)
                .withAdvice(
                        release,
                        adviceFor(release),
                        release.probable().isEmpty()
                                ? count
                                : release.probable().size())
                .chart(() -> isWanted
                        ? now.demandChart(CheckRound.keysOf(blocked))
                        : new EvidenceChart(
                                EvidenceChart.Metric.HELD_KEYS,
                                now.observations()
                                        .patterns()
                                        .of(keys.getFirst())
                                        .held(now.nanos())));
        now.reportCause(isWanted ? clients.describe(symptom) : symptom.addSentence("dead.unwanted", count));
    }

    /**
     * Selects the keys of one connection that has closed, and prefers one that holds a wanted key. A lock from before a
     * failover or restart has no such connection, and may belong to a living worker that was forked from the same process.
     */
    static NextStep.Release releaseOf(List<ReportedKey> held, Set<Key> wanted) {
        Optional<ClientId> closed = held.stream()
                .filter(key -> holder(key).presence() == ObservedHolder.Presence.GONE)
                .min(Comparator.comparing((ReportedKey key) -> !wanted.contains(key.key()))
                        .thenComparing(ReportedKey::key))
                .map(key -> ClientId.of(holder(key)));
        Predicate<ReportedKey> isSure =
                key -> closed.isPresent() && closed.get().isSurely(ClientId.of(holder(key)));
        return NextStep.Release.split(held, isSure);
    }

    private static String adviceFor(NextStep.Release release) {
        if (release.keys().isEmpty()) {
            return "dead.advice.unsure";
        }
        return release.probable().isEmpty() ? "dead.advice" : "dead.advice.probable";
    }

    private static boolean areLeftToExpire(List<Key> keys, CheckRound now) {
        return keys.stream()
                .map(now.observations().patterns()::of)
                .distinct()
                .allMatch(activity ->
                        activity.summary(TimeWindow.HOUR, now.nanos()).fit() == LeaseFit.LEFT_TO_EXPIRE);
    }

    private static ObservedHolder holder(ReportedKey key) {
        return Objects.requireNonNull(key.holder());
    }
}
