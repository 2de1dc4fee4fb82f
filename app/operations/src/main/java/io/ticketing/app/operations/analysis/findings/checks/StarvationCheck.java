package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Contenders;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.platform.log.Gate;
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
    /** Any client may lose for a shorter time, during a burst of requests. */
    private static final long MIN_DURATION_NANOS = 15 * SECOND;

    /** A client that still wants the key asks again within this time, or within twice its usual pause. */
    private static final long RETRY_NANOS = 5 * SECOND;

    /** Fewer failed tries may be bad luck. A failed wait says more, so half as many of those are enough. */
    private static final int MIN_TRIES = 6;

    private static final int MIN_HANDOVERS = 3;

    /** If the key is free for more of the time, a client that keeps trying has a fair chance. */
    private static final double MAX_FREE_SHARE = 0.1;

    /**
     * If all clients ask without waiting, chance decides who gets the key. A client then counts as starved only after
     * each client that did get the key has had this many grants on average.
     */
    private static final int GRANTS_PER_WINNER = 8;

    /** The keys for which an acquire had failed in the minute before the last judgement. */
    private List<KeyAccount> suspects = List.of();

    private record Starved(Key key, Contenders.Attempts attempts, Contenders.Turnover others) {
        boolean isPassedOver() {
            return 2 * others.handovers() >= others.grants();
        }
    }

    @Override
    public void examine(CheckRound now) {
        if (now.isJudgement()) {
            suspects = now.account().keys().all().stream()
                    .filter(account -> account.contenders().lastFailedNanos() > now.nanos() - TimeWindow.MINUTE.nanos())
                    .toList();
        }
        Map<KeyPattern, List<Starved>> byPattern = new LinkedHashMap<>();
        for (KeyAccount account : suspects) {
            Contenders contenders = account.contenders();
            KeyPattern pattern = account.patternAccount().pattern();
            for (Contenders.Attempts attempts : contenders.attempts()) {
                Starved starved = new Starved(account.key(), attempts, contenders.since(attempts));
                if (isStarved(starved, contenders.winners(), now)
                        && new Gate("starvation", account.key())
                                .passes(
                                        !isExplained(starved, account, now),
                                        "its use or another finding explains the refusals")) {
                    byPattern.computeIfAbsent(pattern, _ -> new ArrayList<>()).add(starved);
                }
            }
        }
        byPattern.forEach((pattern, all) -> report(pattern, all, now));
    }

    private static boolean isStarved(Starved starved, int winners, CheckRound now) {
        Contenders.Attempts attempts = starved.attempts();
        long spanNanos = attempts.lastNanos() - attempts.firstNanos();
        if (spanNanos < MIN_DURATION_NANOS
                || attempts.count() < (attempts.queued() > 0 ? MIN_TRIES / 2 : MIN_TRIES)
                || !now.isWithin(Math.max(RETRY_NANOS, 2 * spanNanos / attempts.count()), attempts.lastNanos())
                || starved.others().freeNanos() > MAX_FREE_SHARE * spanNanos) {
            return false;
        }
        long grants = starved.others().grants();

        return starved.isPassedOver()
                ? starved.others().handovers() >= MIN_HANDOVERS
                : grants >= (long) GRANTS_PER_WINNER * winners;
    }

    /**
     * Returns whether the key's use or another finding explains the starvation. A hot key (one whose queue never empties) explains waits
     * that time out. It does not explain a client that never joins the queue, which needs different advice.
     */
    private static boolean isExplained(Starved starved, KeyAccount account, CheckRound now) {
        KeyProfile profile = now.patterns().profileOf(starved.key());
        boolean isRefusalNormal = profile.isMeantToStay()
                || (profile.is(KeyUse.JOB) && (profile.declared().use().isPresent() || !starved.isPassedOver()));
        return isRefusalNormal
                || now.causeOf(account).isPresent()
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
        long sinceNanos = longest.attempts().firstNanos();
        long grantsToOthers = longest.others().grants();
        boolean hasQueued = longest.attempts().queued() > 0;
        String why = hasQueued ? "impatient" : longest.isPassedOver() ? "passed" : "outrun";
        Object subject = now.subjectOf(keys);
        now.report(new Symptom(FindingKind.STARVATION, pattern, Severity.WARNING, sinceNanos)
                .withSubject(subject)
                .keys(keys)
                .clients(clients)
                .withLostTime(lostNanos)
                .addSentence("starvation." + why, clients.size(), subject, tries, grantsToOthers)
                .addSentence("starvation.hosts", FindingMessage.hosts(clients))
                .count("starvedClients", clients.size())
                .count("tries", tries)
                .count("grantsToOthers", grantsToOthers)
                .seconds("lostSeconds", lostNanos)
                .withAdvice(
                        new NextStep.ShowTimeline(longest.key()),
                        hasQueued ? "starvation.advice.longer" : "starvation.advice")
                .chart(() -> now.refusalsChart(keys)));
    }
}
