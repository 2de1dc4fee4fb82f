package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a single server that has restarted and lost locks whose holders may still be working. If the old process was
 * never observed, the restart is inferred from releases of tokens that the new process cannot have issued.
 */
final class RestartCheck implements Check {
    private static final long MIN_DURATION_NANOS = 120 * SECOND;
    private static final long MAX_DURATION_NANOS = 3_600 * SECOND;

    /**
     * The number of unknown tokens from one connection that indicates a restart. A few unknown tokens could be typing
     * mistakes.
     */
    private static final int UNKNOWN_TOKENS_PER_CONNECTION = 5;

    /**
     * Fencing tokens are derived from the wall clock. A token from the last two days is smaller than a current token by
     * less than this fraction.
     */
    private static final double RECENT_TOKEN_SHARE = 1e-4;

    private final Observations observations;
    private final SequencedMap<Key, Forgotten> atRisk = new LinkedHashMap<>();
    private final SequencedMap<Key, ReportedEvent> unknownTokens = new LinkedHashMap<>();
    private final Set<Client> holders = new LinkedHashSet<>();
    private final Set<Key> regranted = new LinkedHashSet<>();
    private final List<Key> keys = new ArrayList<>();
    private long restartNanos = Long.MIN_VALUE;
    private boolean hasNewKeys;
    private int forgotten;

    /** The number of lost locks whose holders may still be working but that are not tracked individually. */
    private int untracked;

    private long firstToken = Long.MAX_VALUE;
    private long lastToken;
    private long lastUnknownTokenNanos;
    private boolean sawFirstEvent;

    private record Forgotten(ObservedHolder holder, Client client) {}

    RestartCheck(Observations observations) {
        this.observations = observations;
    }

    @Override
    public FindingKind kind() {
        return FindingKind.RESTART;
    }

    @Override
    public boolean worksThroughRelay() {
        return false;
    }

    /**
     * Returns when the server started if it is a single server that does not persist its locks, and otherwise empty.
     */
    static OptionalLong inMemoryServerStartNanos(ConsoleState state) {
        ServerFacts facts = state.facts();
        return state.nodes().isCluster()
                        || facts.statisticsNanos() == 0
                        || facts.welcome().getKeepsLocks()
                ? OptionalLong.empty()
                : OptionalLong.of(facts.startNanos());
    }

    @Override
    public void restarted(Collection<ReportedKey> lost, boolean keepsLocks, long atNanos) {
        restartNanos = atNanos;
        hasNewKeys = false;
        untracked = keepsLocks ? 0 : observations.tracker().keysLeftOut();
        Stream.of(atRisk.keySet(), unknownTokens.keySet(), holders, regranted, keys)
                .forEach(Collection::clear);
        forgotten = untracked;
        long heardNanos = observations.tracker().coverage().lastContactNanos(atNanos);

        for (ReportedKey state : lost) {
            ObservedHolder holder = state.holder();
            if (holder != null && !state.isExpiredAt(atNanos)) {
                forgotten++;
                // If the hold was of normal length when the server went down, and is far longer than normal by now,
                // assume that the holder has finished.
                boolean isDone = usualHoldOf(state.key(), holder)
                        .filter(usual -> heardNanos - holder.grantedNanos() <= 3 * usual.p90Nanos() + SECOND
                                && usual.isExceeded(3, atNanos - holder.grantedNanos()))
                        .isPresent();
                if (!isDone && atRisk.size() >= KeysByClient.MAX_LISTED) {
                    untracked++;
                } else if (!isDone) {
                    atRisk.put(
                            state.key(),
                            new Forgotten(holder, observations.tracker().holds().clientOf(holder)));
                }
            }
        }
        keys.addAll(atRisk.keySet().stream().sorted().toList());
        atRisk.values().forEach(each -> holders.add(each.client()));
    }

    private Optional<TypicalHold> usualHoldOf(Key key, ObservedHolder holder) {
        PatternUsage ofPattern = observations.patterns().of(key).usage();
        Usage usage = ofPattern.withLease(TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()));
        return usage.isSeldomReleased()
                ? Optional.empty()
                : ofPattern
                        .profile(
                                usage,
                                ofPattern.knownTimesOf(key),
                                observations.patterns().declared().of(key))
                        .typicalHold();
    }

    /**
     * Stops counting as lost the locks that the restarted server turns out to have. A server can be started from a copy
     * of its locks.
     */
    @Override
    public void keysReplaced() {
        if (!hasNewKeys) {
            hasNewKeys = true;
            int before = atRisk.size();
            atRisk.entrySet().removeIf(each -> {
                ObservedHolder now = observations.tracker().keys().holder(each.getKey());
                return now != null
                        && now.fencingToken() == each.getValue().holder().fencingToken()
                        && now.owner() == each.getValue().holder().owner();
            });
            forgotten = before > 0 && atRisk.isEmpty() ? 0 : forgotten - before + atRisk.size();
        }
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        firstToken = Math.min(firstToken, grant.fencingToken());
        lastToken = Math.max(lastToken, grant.fencingToken());
        for (Key key : grant.keys()) {
            Forgotten old = atRisk.get(key);
            if (old != null
                    && grant.atNanos() < old.holder().leaseEndsNanos()
                    && !old.client().equals(hold.client())) {
                regranted.add(key);
            }
        }
    }

    @Override
    public void onEvent(ReportedEvent event) {
        Key key = event.keys().getFirst();
        long token = event.fencingToken();
        sawFirstEvent |= event.sequence() == 1;
        if (event.kind() == ObservedEvent.Kind.RELEASE_REQUESTED) {
            for (Key each : event.keys()) {
                atRisk.computeIfPresent(each, (_, old) -> old.holder().fencingToken() == token ? null : old);
            }
        } else if (event.kind() == ObservedEvent.Kind.NOT_CURRENT
                && restartNanos == Long.MIN_VALUE
                && !event.isKeepAlive()
                && token != 0
                && (token < firstToken || token > lastToken)
                && unknownTokens.size() < KeysByClient.MAX_LISTED) {
            unknownTokens.put(key, event);
            lastUnknownTokenNanos = event.atNanos();
        }
    }

    @Override
    public void examine(CheckRound now) {
        OptionalLong startNanos = inMemoryServerStartNanos(now.state());
        atRisk.values().removeIf(old -> old.holder().leaseEndsNanos() <= now.nanos());
        if (forgotten > 0
                && now.nanos() - restartNanos < (atRisk.isEmpty() ? MIN_DURATION_NANOS : MAX_DURATION_NANOS)) {
            // The server's statistics, and so its uptime, may still be those of the process before the restart.
            boolean hasNewFigures = now.state().facts().statisticsNanos() >= restartNanos;
            reportSeen(hasNewFigures ? Math.min(startNanos.orElse(restartNanos), restartNanos) : restartNanos, now);
        } else if (startNanos.isPresent()
                && areOfEarlierProcess(unknownTokens.values())
                && now.nanos() - lastUnknownTokenNanos < MIN_DURATION_NANOS
                && lastUnknownTokenNanos - startNanos.getAsLong() < MAX_DURATION_NANOS
                && sawFirstEvent
                && observations.tracker().missedEvents() == 0) {
            reportInferred(startNanos.getAsLong(), now);
        }
    }

    private boolean areOfEarlierProcess(Collection<ReportedEvent> releases) {
        long recent = releases.stream()
                .mapToLong(ReportedEvent::fencingToken)
                .filter(token -> token < firstToken && token > firstToken * (1 - RECENT_TOKEN_SHARE))
                .distinct()
                .count();
        return recent >= 2
                || releases.stream()
                        .collect(Collectors.groupingBy(ReportedEvent::address, Collectors.counting()))
                        .values()
                        .stream()
                        .anyMatch(count -> count >= UNKNOWN_TOKENS_PER_CONNECTION);
    }

    private void reportSeen(long atNanos, CheckRound now) {
        boolean isHarmless = keys.isEmpty() && untracked == 0;
        Severity severity = isHarmless ? Severity.NOTICE : regranted.isEmpty() ? Severity.WARNING : Severity.CRITICAL;
        Symptom symptom = new Symptom(kind(), restartNanos, severity, atNanos)
                .withSubject(keys.isEmpty() ? "" : now.subjectOf(keys))
                .keys(regranted)
                .keys(keys)
                .clients(holders)
                .withLostTime(keys.size() * (now.nanos() - atNanos))
                .addSentence("restart.forgot", FindingMessage.time(atNanos), forgotten)
                .addSentence(
                        isHarmless
                                ? "restart.short"
                                : atRisk.isEmpty() && untracked == 0 ? "restart.over" : "restart.working",
                        forgotten)
                .count("forgottenLocks", forgotten)
                .count("grantedAgain", regranted.size());
        if (!regranted.isEmpty()) {
            symptom.addSentence("restart.regranted", regranted.size(), now.keysOrPatterns(regranted));
        }
        now.report(describe(symptom, now));
    }

    private void reportInferred(long startNanos, CheckRound now) {
        Symptom symptom = new Symptom(kind(), "", Severity.WARNING, startNanos)
                .withSubject(now.subjectOf(unknownTokens.keySet()))
                .keys(unknownTokens.keySet())
                .addSentence(
                        "restart.inferred",
                        FindingMessage.time(startNanos),
                        unknownTokens.size(),
                        now.keysOrPatterns(unknownTokens.keySet()))
                .count("unknownTokens", unknownTokens.size());
        now.report(describe(symptom, now));
    }

    private static Symptom describe(Symptom symptom, CheckRound now) {
        return symptom.withAdvice(new NextStep.ShowEvents(), "restart.advice")
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.HELD_KEYS, now.activity().held()));
    }
}
