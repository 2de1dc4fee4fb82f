package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Demand;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a client that has disconnected and still holds keys. A holder with only inherited locks is not
 * reported, because none of its connections was seen to close.
 */
final class DeadHolderCheck implements Check, LockListener {
    /**
     * How long a client must stay disconnected to be reported. A client that only lost its connection reconnects
     * sooner.
     */
    private static final long GRACE_NANOS = 3 * SECOND;

    private static final long COMMAND_EXITS_NANOS = 2 * SECOND;
    private static final int ACQUIRES_OF_A_COMMAND = 3;

    /** A holder that others stand by for gets this long to come back, even if it usually works for longer. */
    private static final long MISSED_NANOS = 45 * SECOND;

    /** Clients that disconnect within this time have gone together, as the pods of a machine or a zone do. */
    private static final long TOGETHER_NANOS = 10 * SECOND;

    private static final int MAX_SUSPECTS = 1_000;

    private final Set<Client> suspects = BoundedMap.newSet(MAX_SUSPECTS, false);

    private final ConnectionCuts cuts;

    /** The clients of the last round's findings, each with the first of those that it disconnected with. */
    private Map<Client, Client> firstByClient = Map.of();

    /**
     * A disconnected client.
     *
     * @param held its keys that are not meant to outlast it
     * @param count how many of those there are, with the ones that are not listed
     * @param harmful the keys that others are missing
     */
    private record Gone(
            Client client,
            List<ReportedKey> held,
            int count,
            int allKeys,
            List<BlockedGrant> blocked,
            List<Key> harmful) {}

    DeadHolderCheck(ConnectionCuts cuts) {
        this.cuts = cuts;
    }

    @Override
    public void disconnected(Client client) {
        suspects.add(client);
    }

    @Override
    public void examine(CheckRound now) {
        if (now.isJudgement()) {
            now.blockers().stream().filter(Client::isDisconnected).forEach(suspects::add);
        }
        suspects.removeIf(client -> !client.isDisconnected());
        List<Gone> all = new ArrayList<>();
        for (Client client : List.copyOf(suspects)) {
            if (now.nanos() - client.disconnectedNanos() >= GRACE_NANOS && client.openWaits() <= 0) {
                examine(client, now).ifPresent(all::add);
            }
        }
        byGroup(all, now).forEach((first, gone) -> report(first, gone, now));
    }

    /** Groups the clients that have gone at the same time, and hold keys of the same pattern or service. */
    private Map<Client, List<Gone>> byGroup(List<Gone> all, CheckRound now) {
        Map<Client, Client> next = new HashMap<>();
        Map<Object, Client> lastByKeys = new HashMap<>();
        Map<Client, List<Gone>> groups = new LinkedHashMap<>();
        all.sort(Comparator.comparing((Gone gone) -> !firstByClient.containsKey(gone.client()))
                .thenComparingLong(gone -> gone.client().disconnectedNanos()));
        for (Gone gone : all) {
            List<Object> kinds = kindsOfKeys(gone, now);
            long goneNanos = gone.client().disconnectedNanos();
            Client first = Optional.ofNullable(firstByClient.get(gone.client()))
                    .or(() -> kinds.stream()
                            .flatMap(kind -> Stream.ofNullable(lastByKeys.get(kind)))
                            .filter(other -> Math.abs(other.disconnectedNanos() - goneNanos) <= TOGETHER_NANOS)
                            .findFirst())
                    .orElse(gone.client());
            kinds.forEach(kind -> lastByKeys.put(kind, first));
            next.put(gone.client(), first);
            groups.computeIfAbsent(first, _ -> new ArrayList<>()).add(gone);
        }
        firstByClient = next;
        return groups;
    }

    private static List<Object> kindsOfKeys(Gone gone, CheckRound now) {
        PatternAccounts patterns = now.patterns();
        return gone.held().stream()
                .limit(Finding.MAX_CLIENTS)
                .map(ReportedKey::key)
                .map(key -> patterns.declared()
                        .prefixOf(key)
                        .<Object>map(prefix -> prefix)
                        .orElseGet(() -> patterns.groupOf(key)))
                .distinct()
                .toList();
    }

    private Optional<Gone> examine(Client client, CheckRound now) {
        KeysByClient.ClientKeys held = now.tracker().keysByClient().of(client, now.nanos());
        List<ReportedKey> keys = held.keys().stream()
                .filter(key ->
                        !key.isExpiredAt(now.nanos()) && now.causeAt(key.key()).isEmpty())
                // A relay also sees the connections close when their node dies, which says nothing about the client.
                .filter(key ->
                        !now.state().nodes().isRelay() || holder(key).presence() != ObservedHolder.Presence.NOT_SEEN)
                .filter(key ->
                        !isMeantToOutlastHolder(key.key(), now) && !now.state().holds(key))
                .sorted(Comparator.comparing(ReportedKey::key))
                .toList();
        if (keys.isEmpty()
                || (isCommand(client, keys)
                        && !isLeader(keys.getFirst().key(), now)
                        && !wasFoundDead(keys.getFirst(), now))) {
            if (now.tracker().keysByClient().countedNanos() > client.disconnectedNanos()) {
                suspects.remove(client);
            }
        } else if (keys.stream().noneMatch(key -> holder(key).presence() == ObservedHolder.Presence.CONNECTED)) {
            return Optional.of(gone(client, keys, held, now));
        }
        return Optional.empty();
    }

    /**
     * Returns whether a disconnected client looks like the {@code ticketing acquire} command, which takes one grant,
     * exits at once, and releases later from another process. If the disconnect was not observed, any client with only
     * one grant looks like that command.
     */
    private static boolean isCommand(Client client, List<ReportedKey> keys) {
        ObservedHolder first = holder(keys.getFirst());
        return client.grants() <= 1
                && client.acquires() <= ACQUIRES_OF_A_COMMAND
                && keys.stream().allMatch(key -> holder(key).fencingToken() == first.fencingToken())
                && (!client.wasDisconnectSeen()
                        || client.disconnectedNanos() - first.grantedNanos() < COMMAND_EXITS_NANOS);
    }

    /** A monitor that saw the holder disconnect has told it from a command. The journal only estimates the server's clock. */
    private static boolean wasFoundDead(ReportedKey key, CheckRound now) {
        Journal journal = now.state().journal();
        long grantedMillis = journal.clock().wallMillisAt(holder(key).grantedNanos() - SECOND);
        return journal.of(JournalEntry.KindCase.WARNING).values().stream()
                .map(JournalEntry::getWarning)
                .anyMatch(warning -> warning.getSinceMillis() >= grantedMillis
                        && warning.getSinceMillis() <= journal.clock().wallMillisAt(now.nanos())
                        && warning.getKind().equals(FindingKind.DEAD_HOLDER.id())
                        && warning.getKeysList().contains(SentenceCodec.encode(key.key())));
    }

    /** A leader that dies right after its election looks like a command, but its predecessors stayed connected. */
    private static boolean isLeader(Key key, CheckRound now) {
        return now.patterns().usageOf(key).isLeader();
    }

    private static boolean isMeantToOutlastHolder(Key key, CheckRound now) {
        Optional<KeyUse> declared = now.declared(key).use();
        if (declared.filter(use -> use != KeyUse.JOB).isPresent()) {
            return declared.get() == KeyUse.MARKER;
        }
        Usage usage = now.patterns().usageOf(key);
        Optional<Demand> demand = now.account().chargedHoldOf(key).map(ChargedHold::demand);
        if (usage.pilesUp()) {
            return demand.filter(Demand::isStuck).isEmpty();
        }
        return demand.filter(Demand::hasQueued).isEmpty()
                && usage.use()
                        .filter(use -> use == KeyUse.MARKER || (use == KeyUse.JOB && usage.isSeldomReleased()))
                        .isPresent();
    }

    private static boolean mayBeMarker(Key key, CheckRound now) {
        return now.patterns().usageOf(key).mayBeMarker(now.declared(key));
    }

    private static boolean looksLikeMarker(Key key, CheckRound now) {
        return now.patterns().usageOf(key).looksLikeMarker(now.declared(key));
    }

    /** A holder that is within its usual time may have reconnected, which the server learns only from its next request. */
    private boolean isHarmful(BlockedGrant grant, CheckRound now) {
        boolean hasStandbys = grant.hold().usage().hasStandbys();
        boolean isMissed =
                hasStandbys && !now.isWithin(MISSED_NANOS, grant.client().disconnectedNanos());
        boolean isOverdue =
                grant.profile().isHoldKnown() && !grant.profile().isMeantToStay() && !grant.isWithinUsualTime();
        return (isOverdue || (!cuts.wasCut(grant) && (isMissed || !mayBeAtWork(grant.state(), now))))
                && grant.isStillWanted(now)
                && (grant.demand().hasQueued() || hasStandbys || !looksLikeMarker(grant.key(), now));
    }

    private static boolean mayBeAtWork(ReportedKey key, CheckRound now) {
        Optional<ChargedHold> charged = now.account().chargedHoldOf(key.key());
        KeyProfile profile =
                charged.map(ChargedHold::profile).orElseGet(() -> now.patterns().profileOf(key.key()));
        return !profile.is(KeyUse.LEADER)
                && profile.isUsual(
                        now.nanos() - holder(key).grantedNanos(),
                        charged.map(ChargedHold::isHarmless).orElse(true));
    }

    private Gone gone(Client client, List<ReportedKey> held, KeysByClient.ClientKeys all, CheckRound now) {
        Set<Key> concerned = held.stream().map(ReportedKey::key).collect(Collectors.toSet());
        List<BlockedGrant> blocked = now.blockedBy(client).stream()
                .filter(grant ->
                        concerned.contains(grant.key()) && grant.lastWantedNanos() > client.disconnectedNanos())
                .toList();
        List<Key> harmful = BlockedGrant.keysOf(
                blocked.stream().filter(grant -> isHarmful(grant, now)).toList());
        return new Gone(client, held, all.count() - all.keys().size() + held.size(), all.count(), blocked, harmful);
    }

    private void report(Client first, List<Gone> together, CheckRound now) {
        List<Client> clients = together.stream().map(Gone::client).toList();
        List<ReportedKey> held =
                together.stream().flatMap(gone -> gone.held().stream()).toList();
        List<Key> keys = held.stream().map(ReportedKey::key).toList();
        List<BlockedGrant> blocked =
                together.stream().flatMap(gone -> gone.blocked().stream()).toList();
        List<Key> harmful =
                together.stream().flatMap(gone -> gone.harmful().stream()).toList();
        int count = together.stream().mapToInt(Gone::count).sum();
        long sinceNanos =
                clients.stream().mapToLong(Client::disconnectedNanos).min().orElseThrow();
        List<ClientSnapshot> hosts = FindingMessage.hosts(clients);
        String sentence = clients.stream().allMatch(Client::wasDisconnectSeen) ? "dead.seen" : "dead.unseen";
        long leftNanos = held.stream()
                .mapToLong(key -> holder(key).leaseEndsNanos() - now.nanos())
                .max()
                .orElseThrow();
        Severity severity = harmful.isEmpty() ? Severity.NOTICE : Severity.WARNING;
        Symptom symptom = new Symptom(FindingKind.DEAD_HOLDER, first, severity, sinceNanos)
                .withSubject(now.subjectOf(keys))
                .keys(harmful)
                .keys(keys)
                .clients(clients)
                .withIntensity(count)
                .addSentence(
                        hosts.size() > 1 ? sentence + ".several" : sentence,
                        hosts,
                        FindingMessage.time(sinceNanos),
                        count,
                        now.keysOrPatterns(keys),
                        FindingMessage.span(leftNanos))
                .count("keys", count)
                .seconds("leaseLeftSeconds", leftNanos);
        if (blocked.isEmpty()) {
            symptom.chart(() -> new EvidenceChart(
                    EvidenceChart.Metric.HELD_KEYS,
                    now.patterns().of(keys.getFirst()).held().series(now.nanos())));
        }
        if (harmful.isEmpty()) {
            boolean isWanted = blocked.stream().anyMatch(grant -> grant.isWantedNow(now));
            symptom.addSentence(isWanted ? "dead.alive" : "dead.unwanted", count, clients.size())
                    .withAdvice("dead.advice.none");
        } else {
            // Only a wanted key can show that the network has cut the connections, but that speaks for all who went
            // together.
            advise(symptom.held(blocked.getFirst()), together, blocked.stream().anyMatch(cuts::wasCut), now);
        }
        now.reportHolds(
                symptom.notingHands(held.stream().map(DeadHolderCheck::holder).toList(), now.nanos()), blocked);
    }

    /**
     * Offers one release for the whole finding. Which of the keys are wanted changes from second to second, so that
     * decides only whether a release is offered.
     */
    private static void advise(Symptom symptom, List<Gone> together, boolean wereCut, CheckRound now) {
        List<NextStep.Release> releases = new ArrayList<>();
        boolean isOverdue = false;
        boolean wouldHelp = false;
        for (Gone gone : together) {
            Set<Key> harmful = Set.copyOf(gone.harmful());
            List<ReportedKey> overdue =
                    gone.held().stream().filter(key -> !mayBeAtWork(key, now)).toList();
            List<ReportedKey> releasable =
                    overdue.stream().filter(key -> !mayBeMarker(key.key(), now)).toList();
            isOverdue |= overdue.stream().map(ReportedKey::key).anyMatch(harmful::contains);
            wouldHelp |= releasable.stream().map(ReportedKey::key).anyMatch(harmful::contains);
            if (!harmful.isEmpty() || !wereCut) {
                releases.add(NextStep.Release.ofClosed(releasable, releasable.size() == gone.allKeys()));
            }
        }
        if (!wouldHelp) {
            symptom.withAdvice(isOverdue ? "dead.advice.marker" : "dead.advice.ask");
            return;
        }
        NextStep.Release release = together.size() == 1 ? releases.getFirst() : NextStep.Release.ofAll(releases);
        String advice = together.size() > 1 && !release.keys().isEmpty() ? "dead.advice.several" : adviceFor(release);
        List<ReportedKey> counted = release.probable().isEmpty() ? release.keys() : release.probable();
        symptom.withAdvice(release, advice, counted.size());
    }

    private static String adviceFor(NextStep.Release release) {
        if (release.keys().isEmpty()) {
            return "dead.advice.unsure";
        }
        if (!release.isWholeClient()) {
            return "dead.advice.some";
        }
        return release.probable().isEmpty() ? "dead.advice" : "dead.advice.probable";
    }

    private static ObservedHolder holder(ReportedKey key) {
        return Objects.requireNonNull(key.holder());
    }
}
