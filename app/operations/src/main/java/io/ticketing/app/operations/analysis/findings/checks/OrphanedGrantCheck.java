package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds grants whose reply never reached the client. With protocol version 0.3, such a client retries its acquire on a
 * new connection with the same owner id. That retry is good evidence, unless forked workers use the same ids.
 *
 * <p>Without a retry, a grant is reported as a guess if it was young when a failover or a restart began, and has lasted
 * longer than usual since. Its reply or its release was then probably lost.
 */
final class OrphanedGrantCheck implements Check, LockListener {
    private static final int MAX_REMEMBERED = 20_000;
    /** A client that is alive finds the new server and releases within this time. */
    private static final long RETURN_NANOS = 5 * SECOND;

    private final LockTracker tracker;
    private final Map<Long, Client> retriesByToken = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Long, Client> finishedByOwner = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Set<Long> reportedTokens = BoundedMap.newSet(MAX_REMEMBERED, false);
    private final Set<Client> forked = BoundedMap.newSet(MAX_REMEMBERED, false);

    OrphanedGrantCheck(LockTracker tracker) {
        this.tracker = tracker;
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        if (hold.span().outcome() == LockSpan.SpanOutcome.RELEASED
                && hold.request().wire() == WireVersion.V0_3) {
            finishedByOwner.put(hold.span().owner(), hold.client());
        }
    }

    @Override
    public void granted(Hold hold) {
        noteReuse(hold.grant(), hold.client());
    }

    @Override
    public void queued(Wait wait) {
        refused(wait.queued(), wait.client());
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        noteReuse(event, client);
        noteRetry(event, client);
    }

    /**
     * Marks the client as a group of forked processes if an acquire reuses the owner id of a grant that the client has
     * already released. A single process uses a new id for each acquire.
     */
    private void noteReuse(ReportedEvent acquire, Client client) {
        if (client.equals(finishedByOwner.get(acquire.owner()))) {
            forked.add(client);
        }
    }

    private void noteRetry(ReportedEvent acquire, Client client) {
        ObservedHolder holder = tracker.keys().holder(acquire.keys().getFirst());
        if (holder != null
                && holder.owner() == acquire.owner()
                && acquire.wire() == WireVersion.V0_3
                && acquire.atNanos() > holder.grantedNanos()) {
            retriesByToken.put(holder.fencingToken(), client);
        }
    }

    @Override
    public void examine(CheckRound now) {
        List<BlockedGrant> retried = new ArrayList<>();
        List<BlockedGrant> suspected = new ArrayList<>();
        for (BlockedGrant grant : now.blockedGrants().toList()) {
            if (grant.hold().usage().mayBeMarker(grant.profile().declared())) {
                continue;
            }
            if (isRetried(grant) && couldBeLost(grant, now)) {
                retried.add(grant);
                reportedTokens.add(grant.holder().fencingToken());
            } else if (isStranded(grant, now)) {
                suspected.add(grant);
            }
        }
        if (!retried.isEmpty() || !suspected.isEmpty()) {
            report(retried, suspected, now);
        }
    }

    /** An outage closes every connection, so a forked sibling then seems to retry a grant that was delivered long before. */
    private boolean couldBeLost(BlockedGrant grant, CheckRound now) {
        return grant.hold().isStranded()
                || tracker.holds().get(grant.holder().fencingToken()) == null
                || reportedTokens.contains(grant.holder().fencingToken())
                || !tracker.coverage().hasOutage(grant.grantedNanos(), now.nanos());
    }

    private boolean isRetried(BlockedGrant grant) {
        ObservedHolder holder = grant.holder();
        // The client's retry may have arrived before the server reported the key's holder, so check the queue again.
        tracker.queues().at(grant.key()).stream()
                .filter(wait -> wait.owner() == holder.owner())
                .forEach(wait -> noteRetry(wait.queued(), wait.client()));
        Client retrier = retriesByToken.get(holder.fencingToken());
        if (retrier == null || forked.contains(retrier) || !OwnerSeries.isInSeries(holder.owner())) {
            return false;
        }
        Hold hold = tracker.holds().get(holder.fencingToken());
        boolean isInherited = grant.grantedNanos() < tracker.termSinceNanos();
        if (hold == null && isInherited) {
            // The grant's event was not seen, so only the matching owner id links the grant to the retrying client.
            return !retrier.sharesOwnersWithOtherHosts();
        }
        boolean isStillConnected = !isInherited
                && holder.openConnection() != 0
                && (hold == null || hold.grant().connection() == holder.connection());
        return !isStillConnected && retrier.equals(grant.client());
    }

    private boolean isStranded(BlockedGrant grant, CheckRound now) {
        return grant.hold().isStranded()
                && grant.hold().workedNanos(now.nanos()) > RETURN_NANOS
                && grant.isStillWanted(now)
                && !grant.profile().isMeantToStay()
                && grant.profile().typicalHold().isPresent()
                && !grant.isWithinUsualTime()
                && !grant.hasPrecedent();
    }

    private void report(List<BlockedGrant> retried, List<BlockedGrant> suspected, CheckRound now) {
        List<BlockedGrant> grants =
                Stream.concat(retried.stream(), suspected.stream()).toList();
        List<Key> keys = BlockedGrant.keysOf(grants);
        long leftNanos =
                grants.stream().mapToLong(BlockedGrant::leaseLeftNanos).max().orElseThrow();
        long sinceNanos =
                grants.stream().mapToLong(BlockedGrant::grantedNanos).min().orElseThrow();
        // A guess gets the patience that the same hold would get without a failover.
        boolean isTolerated = retried.isEmpty() && suspected.stream().allMatch(BlockedGrant::isTolerated);
        Severity severity = isTolerated ? Severity.NOTICE : Severity.WARNING;
        String sentence = retried.isEmpty() ? "orphan.guess" : grants.size() == 1 ? "orphan.one" : "orphan.many";
        Symptom symptom = new Symptom(FindingKind.ORPHANED_GRANT, "", severity, sinceNanos)
                .withSubject(now.subjectOf(keys))
                .clients(BlockedGrant.clientsOf(grants))
                .addSentence(sentence, now.keysOrPatterns(keys), keys.size(), retried.size())
                .addSentence("orphan.lease", keys.size(), FindingMessage.span(leftNanos))
                .count("keys", keys.size())
                .count("retried", retried.size())
                .seconds("leaseLeftSeconds", leftNanos);
        if (isTolerated) {
            symptom.withAdvice(new NextStep.ShowTimeline(keys.getFirst()), "orphan.advice.wait");
        } else {
            symptom.withAdvice(
                    new NextStep.Release(BlockedGrant.statesOf(grants)),
                    suspected.isEmpty() ? "orphan.advice" : "orphan.advice.guess");
        }
        now.reportHolds(symptom, grants);
    }
}
