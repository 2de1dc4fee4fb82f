package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockage;
import io.ticketing.app.operations.analysis.statistics.blocking.FailedAttempts;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds clients that retry repeatedly and never get a key while other clients do. The instances of a scheduler look
 * similar but are not reported: their key is free between rounds, and each instance tries once per grant.
 */
final class StarvationCheck implements Check {
    private static final long MIN_DURATION_NANOS = 15 * SECOND;
    private static final int MIN_TRIES = 6;
    private static final int MIN_HANDOVERS = 3;
    private static final double MAX_FREE_SHARE = 0.1;

    /**
     * If all clients ask without waiting, chance decides who gets the key. A client then counts as starved only after
     * each client that did get the key has had this many grants on average.
     */
    private static final int GRANTS_PER_WINNER = 8;

    private record Starved(Key key, FailedAttempts attempts, Blockage.Turnover others) {
        boolean isPassedOver() {
            return 2 * others.handovers() >= others.grants();
        }
    }

    @Override
    public FindingKind kind() {
        return FindingKind.STARVATION;
    }

    @Override
    public long lingerNanos() {
        return 5 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        Map<KeyPattern, List<Starved>> byPattern = new LinkedHashMap<>();
        for (Blockage blockage : now.observations().blockages().all()) {
            if (isBlockedByIncident(blockage.key(), now)) {
                // Otherwise these attempts would count as starvation as soon as the key moves again.
                blockage.forgetFailedAttempts();
            }
            for (FailedAttempts attempts : blockage.failedAttempts()) {
                Starved starved = new Starved(
                        blockage.key(), attempts, blockage.turnover().minus(attempts.atFirst()));
                if (isStarved(starved, blockage, now) && !isExplained(starved, now)) {
                    byPattern
                            .computeIfAbsent(
                                    now.observations().patterns().patternOf(blockage.key()), _ -> new ArrayList<>())
                            .add(starved);
                }
            }
        }
        byPattern.forEach((pattern, all) -> report(pattern, all, now));
    }

    private static boolean isBlockedByIncident(Key key, CheckRound now) {
        return now.causeAt(key)
                .filter(cause -> cause.isWarning() && cause.kind() != FindingKind.HOT_KEY)
                .isPresent();
    }

    private static boolean isStarved(Starved starved, Blockage blockage, CheckRound now) {
        FailedAttempts attempts = starved.attempts();
        long spanNanos = attempts.lastNanos() - attempts.firstNanos();
        if (spanNanos < MIN_DURATION_NANOS
                || attempts.count() < (attempts.queued() > 0 ? MIN_TRIES / 2 : MIN_TRIES)
                || !now.isWithin(Math.max(Blockage.PAUSE_NANOS, 2 * spanNanos / attempts.count()), attempts.lastNanos())
                || starved.others().freeNanos() > MAX_FREE_SHARE * spanNanos) {
            return false;
        }
        long grants = starved.others().grants();
        boolean triesOnceARound = attempts.count() <= 2 * grants && grants <= 2 * attempts.count();
        return starved.isPassedOver()
                ? starved.others().handovers() >= MIN_HANDOVERS
                : !triesOnceARound && grants >= (long) GRANTS_PER_WINNER * blockage.winners();
    }

    /**
     * Returns whether the key's use or another finding explains the starvation. A hot key (one whose queue never empties) explains waits
     * that time out. It does not explain a client that never joins the queue, which needs different advice.
     */
    private static boolean isExplained(Starved starved, CheckRound now) {
        KeyProfile profile = now.observations().patterns().profileOf(starved.key());
        boolean isRefusalNormal = profile.isMeantToStay()
                || (profile.is(KeyUse.JOB) && (profile.declared().use().isPresent() || !starved.isPassedOver()));
        return isRefusalNormal
                || now.causeOf(now.account().of(starved.key())).isPresent()
                || now.causeAt(starved.key())
                        .filter(cause -> cause.kind() != FindingKind.HOT_KEY
                                || starved.attempts().queued() > 0)
                        .isPresent();
    }

    private void report(KeyPattern pattern, List<Starved> all, CheckRound now) {
        List<Key> keys = all.stream().map(Starved::key).distinct().toList();
        List<Client> clients = all.stream()
                .map(starved -> starved.attempts().client())
                .distinct()
                .toList();
        long tries =
                all.stream().mapToLong(starved -> starved.attempts().count()).sum();
        long lostNanos = all.stream()
                .mapToLong(starved ->
                        starved.attempts().lastNanos() - starved.attempts().firstNanos())
                .sum();
        Starved longest = Collections.min(
                all, Comparator.comparingLong(starved -> starved.attempts().firstNanos()));
        String why = longest.attempts().queued() > 0 ? "impatient" : longest.isPassedOver() ? "passed" : "outrun";
        Object subject = now.subjectOf(keys);
        now.report(new Symptom(
                        kind(), pattern, Severity.WARNING, longest.attempts().firstNanos())
                .withSubject(subject)
                .keys(keys)
                .clients(clients)
                .withLostTime(lostNanos)
                .addSentence(
                        "starvation." + why,
                        clients.size(),
                        subject,
                        tries,
                        longest.others().grants())
                .count("starvedClients", clients.size())
                .count("tries", tries)
                .count("grantsToOthers", longest.others().grants())
                .seconds("lostSeconds", lostNanos)
                .withAdvice(
                        new NextStep.ShowTimeline(longest.key()),
                        longest.attempts().queued() > 0 ? "starvation.advice.longer" : "starvation.advice")
                .chart(() -> now.refusalsChart(keys)));
    }
}
