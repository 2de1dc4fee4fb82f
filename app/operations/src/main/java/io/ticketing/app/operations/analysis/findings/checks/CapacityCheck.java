package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.EvidenceChart.Metric;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.EventListener;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.WarningLevels;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds server limits that are causing refusals or are almost reached. A B (busy) reply does not name the limit, so
 * this check infers the limit from the server's statistics.
 */
final class CapacityCheck implements Check, EventListener {
    /** Refusals that are further apart than this are separate occurrences. */
    private static final long QUIET_NANOS = 10 * SECOND;

    /** Up to this share of their limit, connections are ordinary use. The rise above it is what needs explaining. */
    private static final double ORDINARY = 0.25;

    /**
     * The fraction of a limit that must be in use before that limit is blamed for B (busy) replies. The server's
     * statistics are a quarter of a second old, so a limit that refuses requests may not look fully used.
     */
    private static final double LIKELY = 0.7;

    private static final int MAX_REMEMBERED = 200;

    private final LockTracker tracker;
    private final Map<ReachedLimit, Refusals> refusals = new BoundedMap<>(MAX_REMEMBERED, false);
    private NewConnections newConnections = new NewConnections();
    private ServerFacts facts = ServerFacts.NONE;

    /** A server limit. The constants are named after the server's settings. */
    private enum Limit {
        WAITERS_PER_KEY,
        WAITERS,
        KEYS,
        CONNECTIONS,
        PIPELINED_PER_CONNECTION;

        String setting() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A limit that was reached. The key is present only for the limit on the waiters of one key. */
    private record ReachedLimit(Limit limit, Optional<Key> key) {
        ReachedLimit(Limit limit) {
            this(limit, Optional.empty());
        }

        Object keyOr(String text) {
            return key.isPresent() ? key.get() : text;
        }
    }

    /** A host that has most of what is in use of a limit. */
    private record MainUser(Subject.OfAddress host, long count) {}

    private static final class Refusals {
        final long firstNanos;
        final Set<Client> clients = BoundedMap.newSet(MAX_REMEMBERED, false);
        final Set<Subject.OfAddress> hosts = BoundedMap.newSet(MAX_REMEMBERED, false);
        long lastNanos;
        long count;
        long maxUsed;

        Refusals(long firstNanos) {
            this.firstNanos = firstNanos;
        }
    }

    CapacityCheck(LockTracker tracker) {
        this.tracker = tracker;
    }

    @Override
    public void onEvent(ReportedEvent event) {
        newConnections.onEvent(event);
    }

    /** Each process numbers its connections by itself. */
    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        if (!isFirst) {
            newConnections = new NewConnections();
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        newConnections = new NewConnections();
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        if (event.kind() == ObservedEvent.Kind.BUSY) {
            ReachedLimit limit = reachedLimitOf(event);
            Refusals known = count(limit, 1, event.atNanos());
            known.clients.add(client);
            // At the other limits, a refused request is as likely to be a victim's as the culprit's.
            if (limit.limit() == Limit.PIPELINED_PER_CONNECTION
                    && !client.host().isEmpty()) {
                known.hosts.add(new Subject.OfAddress(client.host()));
            }
        }
    }

    private ReachedLimit reachedLimitOf(ReportedEvent busy) {
        boolean isTaken = false;
        for (Key key : busy.keys()) {
            if (isAbove(LIKELY, Limit.WAITERS_PER_KEY, tracker.queues().countAt(key))) {
                return new ReachedLimit(Limit.WAITERS_PER_KEY, Optional.of(key));
            }
            isTaken |= tracker.keys().all().containsKey(key);
        }
        Limit limit = Stream.of(isTaken ? Limit.WAITERS : Limit.KEYS, isTaken ? Limit.KEYS : Limit.WAITERS)
                .filter(each -> isAbove(LIKELY, each))
                .findFirst()
                .orElse(Limit.PIPELINED_PER_CONNECTION);
        return new ReachedLimit(limit);
    }

    private Refusals count(ReachedLimit limit, long refused, long atNanos) {
        Refusals known = refusals.compute(
                limit, (_, old) -> old == null || atNanos - old.lastNanos > QUIET_NANOS ? new Refusals(atNanos) : old);

        known.lastNanos = atNanos;
        known.count += refused;
        known.maxUsed = Math.max(known.maxUsed, used(limit));
        return known;
    }

    private long limit(Limit limit) {
        var limits = facts.welcome().getLimits();
        return switch (limit) {
            case WAITERS_PER_KEY -> limits.getWaitersPerKey();
            case WAITERS -> limits.getWaiters();
            case KEYS -> limits.getKeys();
            case CONNECTIONS -> limits.getConnections();
            case PIPELINED_PER_CONNECTION -> limits.getPipelinedPerConnection();
        };
    }

    private long used(Limit limit) {
        return switch (limit) {
            case WAITERS ->
                Math.max(facts.figures().getWaiters(), tracker.queues().all().size());
            case KEYS ->
                Math.max(facts.figures().getKeys(), tracker.keys().all().size());
            case CONNECTIONS -> facts.figures().getConnections();
            case WAITERS_PER_KEY, PIPELINED_PER_CONNECTION -> 0;
        };
    }

    private long used(ReachedLimit limit) {
        return limit.key().map(key -> (long) tracker.queues().countAt(key)).orElseGet(() -> used(limit.limit()));
    }

    private boolean isAbove(double share, Limit limit) {
        return isAbove(share, limit, used(limit));
    }

    private boolean isAbove(double share, Limit limit, long used) {
        return limit(limit) > 0 && used >= share * limit(limit);
    }

    @Override
    public void examine(CheckRound now) {
        facts = now.state().facts();
        if (!isAbove(ORDINARY, Limit.CONNECTIONS)) {
            newConnections.countFrom(used(Limit.CONNECTIONS), facts.statisticsNanos());
        }
        for (ConnectionRefusals.Increment more : now.account().newRefusals()) {
            if (more.reason() == ConnectionRefusals.Reason.LIMIT) {
                Refusals known = count(new ReachedLimit(Limit.CONNECTIONS), more.count(), now.nanos());
                if (!more.host().isEmpty()) {
                    // A node that names the host has also named the reason, so the limit is no guess.
                    known.maxUsed = limit(Limit.CONNECTIONS);
                    known.hosts.add(new Subject.OfAddress(more.host()));
                }
            }
        }
        refusals.values().removeIf(known -> !now.isWithin(QUIET_NANOS, known.lastNanos));
        if (refusals.size() > 1) {
            // The first B (busy) replies can arrive before the statistics show which limit was reached. Those replies
            // are attributed to the pipelining limit, so drop that entry once there is another one.
            refusals.remove(new ReachedLimit(Limit.PIPELINED_PER_CONNECTION));
        }
        refusals.forEach((place, known) -> {
            if (place.key().flatMap(now::causeAt).isEmpty()) {
                reportRefusals(place, known, now);
            }
        });
        Stream.concat(
                        Stream.of(Limit.WAITERS, Limit.KEYS, Limit.CONNECTIONS)
                                .filter(limit -> isAbove(WarningLevels.NEAR_LIMIT, limit))
                                .map(ReachedLimit::new),
                        tracker.keys().contended().values().stream()
                                .filter(state ->
                                        isAbove(WarningLevels.NEAR_LIMIT, Limit.WAITERS_PER_KEY, state.waiters()))
                                .map(state -> new ReachedLimit(Limit.WAITERS_PER_KEY, Optional.of(state.key()))))
                .filter(place -> !refusals.containsKey(place)
                        && place.key().flatMap(now::causeAt).isEmpty())
                .forEach(place -> reportNear(place, now));
    }

    private void reportRefusals(ReachedLimit place, Refusals known, CheckRound now) {
        Limit limit = place.limit();
        boolean areClosed = limit == Limit.CONNECTIONS;
        Item refusal = areClosed ? Item.REFUSED_CONNECTIONS : Item.BUSY;
        Account account = now.account();
        Ledger ledger = place.key()
                .map(key -> account.cutOf(key).ledger())
                .orElse(areClosed ? account.refusals() : account.server());
        Tally recent = ledger.since(Math.max(known.firstNanos, now.nanos() - QUIET_NANOS), now.nanos());
        double perSecond = recent.perSecond(recent.get(refusal));
        known.maxUsed = Math.max(known.maxUsed, used(place));
        boolean isGuess = limit != Limit.PIPELINED_PER_CONNECTION && known.maxUsed < limit(limit);
        String sentence = isGuess ? "capacity.likely" : "capacity.full." + limit.setting();
        Symptom symptom = symptom(place, known.firstNanos)
                .clients(known.clients)
                .withLostTime(known.clients.size() * (known.lastNanos - known.firstNanos))
                .addSentence(sentence, limit(limit), place.keyOr(""), limit.setting(), known.maxUsed)
                .withIntensity((double) known.count)
                .count("refused", known.count)
                .rate("refusedPerSecond", perSecond)
                .chart(() -> now.ratesChart(ledger, refusal));
        if (!areClosed && perSecond >= 1) {
            symptom.addSentence("capacity.rate", Math.round(perSecond), known.count);
        } else {
            symptom.addSentence(areClosed ? "capacity.closed" : "capacity.count", known.count, known.count);
        }
        if (!known.hosts.isEmpty()) {
            symptom.addSentence("capacity.from", List.copyOf(known.hosts));
        }
        report(symptom, place, now);
    }

    private void reportNear(ReachedLimit place, CheckRound now) {
        long used = used(place);
        long limit = limit(place.limit());
        Symptom symptom = symptom(place, now.nanos())
                .addSentence("capacity.near." + place.limit().setting(), used, limit, place.keyOr(""))
                .count("used", used)
                .withIntensity(used / (limit + 1.0));
        OptionalDouble line = OptionalDouble.of((double) limit);
        if (place.limit() == Limit.KEYS) {
            symptom.chart(
                    () -> new EvidenceChart(Metric.HELD_KEYS, now.activity().held(), line));
        } else if (place.key().isPresent()) {
            symptom.chart(() ->
                    new EvidenceChart(Metric.WAITERS, now.queue(place.key().get()), line));
        } else if (place.limit() == Limit.WAITERS) {
            symptom.chart(() -> new EvidenceChart(Metric.WAITERS, now.activity().waiting(), line));
        }
        report(symptom, place, now);
    }

    private void report(Symptom symptom, ReachedLimit place, CheckRound now) {
        NextStep step = place.key().<NextStep>map(NextStep.ShowTimeline::new).orElseGet(NextStep.ShowEvents::new);
        String setting = place.limit().setting();
        Limit counted = place.key().isPresent() ? Limit.WAITERS : place.limit();
        mainUserOf(place)
                .ifPresentOrElse(
                        user -> symptom.addSentence("capacity.host." + counted.setting(), user.host(), user.count())
                                .withAdvice(step, "capacity.advice.host", setting, user.host()),
                        () -> symptom.withAdvice(step, "capacity.advice", setting));
        now.reportCause(symptom);
    }

    private Optional<MainUser> mainUserOf(ReachedLimit place) {
        long used = used(place);
        return switch (place.limit()) {
            case WAITERS, WAITERS_PER_KEY -> {
                Collection<Wait> waits =
                        place.key().map(key -> tracker.queues().at(key)).orElseGet(tracker.queues()::all);
                yield withMostOf(
                        used,
                        waits.stream()
                                .collect(Collectors.groupingBy(
                                        wait -> wait.client().host(), Collectors.counting())));
            }
            case KEYS ->
                withMostOf(
                        used,
                        tracker.holds().all().stream()
                                .collect(Collectors.groupingBy(
                                        hold -> hold.client().host(),
                                        Collectors.summingLong(
                                                hold -> hold.grant().keys().size()))));
            case CONNECTIONS -> {
                // Connections beyond the limit can be closed at any moment.
                long seated = Math.min(used, limit(Limit.CONNECTIONS));
                yield withMostOf(newConnections.added(seated), newConnections.leastByHost(seated));
            }
            case PIPELINED_PER_CONNECTION -> Optional.empty();
        };
    }

    private static Optional<MainUser> withMostOf(long total, Map<String, Long> byHost) {
        return byHost.entrySet().stream()
                .filter(each -> !each.getKey().isEmpty() && total > 0 && 2 * each.getValue() > total)
                .max(Map.Entry.comparingByValue())
                .map(each -> new MainUser(new Subject.OfAddress(each.getKey()), Math.min(total, each.getValue())));
    }

    private Symptom symptom(ReachedLimit limit, long sinceNanos) {
        return new Symptom(FindingKind.CAPACITY, limit, Severity.WARNING, sinceNanos)
                .withSubject(limit.keyOr(limit.limit().setting()))
                .keys(limit.key().stream().toList())
                .count("limit", limit(limit.limit()));
    }
}
