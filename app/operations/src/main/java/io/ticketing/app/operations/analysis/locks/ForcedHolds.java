package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Recognises the release of a holder whose lock was released by force. The holds are kept apart from the expired ones, which a
 * busy server would push them out with. This class is not thread-safe.
 */
final class ForcedHolds {
    /** One force release takes at most this many locks. */
    private static final int MAX_FORCED = 20_000;

    /** The journal explains a release within seconds. */
    private static final int MAX_UNEXPLAINED = 5_000;

    private final Coverage coverage;
    private final ClientRegistry registry;
    private final Consumer<ReleaseAfterForce> listener;
    private final LostHolds forced = new LostHolds(MAX_FORCED);

    /** Holds that a connection has released which is not known to be the holder's. Without named tokens, only the journal tells more. */
    private final LostHolds unexplained = new LostHolds(MAX_UNEXPLAINED);

    /** What the unexplained holds will have shown if they turn out to be forced, by fencing token. */
    private final Map<Long, ReleaseAfterForce> awaitingJournal = new BoundedMap<>(MAX_UNEXPLAINED, false);

    /** The tokens of the journal's force releases that need no judging by the journal alone. */
    private final Set<Long> seen = BoundedMap.newSet(2 * MAX_FORCED, false);

    /** The token of the last grant, for the keys of the journal's force releases. */
    private final Map<Key, Long> lastGrants = new BoundedMap<>(MAX_FORCED, false);

    private ExplainedReleases releases = ExplainedReleases.NONE;
    private long numberedSinceNanos = Long.MIN_VALUE;

    ForcedHolds(Coverage coverage, ClientRegistry registry, Consumer<ReleaseAfterForce> listener) {
        this.coverage = coverage;
        this.registry = registry;
        this.listener = listener;
    }

    void follow(ExplainedReleases next) {
        if (next.equals(releases)) {
            return;
        }
        releases = next;
        for (LostHold lost :
                unexplained.all().stream().filter(this::isExplained).toList()) {
            unexplained.remove(lost);
            seen.add(lost.span().fencingToken());
            Optional.ofNullable(awaitingJournal.remove(lost.span().fencingToken()))
                    .ifPresentOrElse(listener, () -> forced.add(lost));
        }
    }

    private boolean isExplained(LostHold lost) {
        return releases.of(endOf(lost), lost.span().address()).isPresent();
    }

    private static ReportedEvent endOf(LostHold lost) {
        return Objects.requireNonNull(lost.hold().end());
    }

    void released(EndedSpan hold, ReportedEvent release) {
        boolean isForced = hold.span().outcome() == LockSpan.SpanOutcome.FORCED;
        if (!isForced && isOnConnectionOf(hold, release)) {
            // An operator who got no reply may have taken this release for their own.
            if (release.keys().stream().anyMatch(releases::mentions)) {
                releases.byOther(release.keys(), release.fencingToken(), "")
                        .ifPresent(told -> seen.add(told.fencingToken()));
            }
            return;
        }
        LostHold lost = new LostHold(hold);
        if (isForced || isExplained(lost)) {
            seen.add(release.fencingToken());
            forced.add(lost);
        } else {
            unexplained.add(lost);
        }
    }

    void granted(ReportedEvent grant) {
        forced.granted(grant);
        unexplained.granted(grant);
        for (Key key : grant.keys()) {
            if (releases.mentions(key)) {
                lastGrants.put(key, grant.fencingToken());
                // A server that has forgotten its locks may use a token again.
                releases.byOther(List.of(key), grant.fencingToken(), "")
                        .filter(told -> told.atNanos() < grant.atNanos())
                        .ifPresent(told -> seen.add(told.fencingToken()));
            }
        }
    }

    /** Takes a release that was not current. Each hold counts once, however often its holder repeats the release. */
    void refused(ReportedEvent release) {
        Optional<LostHold> doubtful = unexplained.namedBy(release);
        if (doubtful.isPresent()) {
            doubtful.filter(lost -> isFromHolder(release, lost))
                    .flatMap(lost -> judge(lost, release))
                    .ifPresent(late -> awaitingJournal.putIfAbsent(late.fencingToken(), late));
        } else if (seen.contains(release.fencingToken())) {
            forced.namedBy(release).filter(lost -> isFromHolder(release, lost)).ifPresent(lost -> {
                forced.remove(lost);
                judge(lost, release).ifPresent(listener);
            });
        } else {
            releases.byOther(release.keys(), release.fencingToken(), "")
                    .flatMap(told -> judgeByJournal(told, release))
                    .ifPresent(listener);
        }
    }

    private boolean isOnConnectionOf(EndedSpan hold, ReportedEvent release) {
        return release.address().equals(hold.span().address()) || registry.isConnectionOf(hold.client(), release);
    }

    /**
     * An operator with the holder's host and token looks like the holder, and opens a new connection for each command. So there
     * a connection must be known as the holder's, or be older than that of the force release.
     */
    private boolean isFromHolder(ReportedEvent release, LostHold lost) {
        ReportedEvent force = endOf(lost);
        String host = ClientId.hostOf(release.address());
        if (release.address().isEmpty()
                || release.address().equals(force.address())
                || LockTracker.isFromOtherHost(release, lost.hold().client().host())) {
            return false;
        }
        return !host.equals(ClientId.hostOf(force.address()))
                || isOnConnectionOf(lost.hold(), release)
                || (force.atNanos() >= numberedSinceNanos && release.connection() < force.connection());
    }

    /** A lock that was taken by hand is left out, as after its lease. */
    private Optional<ReleaseAfterForce> judge(LostHold lost, ReportedEvent release) {
        return lost.workedUntilNanos(release, coverage).stream()
                .filter(untilNanos ->
                        untilNanos >= lost.span().toNanos() && !lost.hold().isByHand())
                .mapToObj(untilNanos -> new ReleaseAfterForce(
                        lost.key(),
                        release.fencingToken(),
                        lost.hold().client().current(),
                        endOf(lost).address(),
                        lost.span().toNanos() - lost.hold().lastedNanos(),
                        lost.span().toNanos(),
                        untilNanos,
                        release.atNanos(),
                        lost.wasTakenOverAt(release),
                        isOnConnectionOf(lost.hold(), release)))
                .findFirst();
    }

    /**
     * The history lacks the force release if the server is busy, or if the leader of that time is down. Only that leader could
     * confirm the operator's entry, so one that is not confirmed counts too.
     */
    private Optional<ReleaseAfterForce> judgeByJournal(ExplainedRelease told, ReportedEvent release) {
        String host = ClientId.hostOf(release.address());
        boolean isFromHolder = !host.isEmpty()
                && host.equals(ClientId.hostOf(told.holder()))
                && (release.address().equals(told.holder()) || !told.mayBeFrom(host));
        if (!isFromHolder || told.atNanos() > release.atNanos()) {
            return Optional.empty();
        }
        seen.add(told.fencingToken());
        return Optional.of(new ReleaseAfterForce(
                told.key(),
                told.fencingToken(),
                registry.of(new ClientId(told.holder(), 0, 0, told.fencingToken())),
                "",
                told.atNanos(),
                told.atNanos(),
                release.atNanos(),
                release.atNanos(),
                release.currentToken() != 0
                        || Long.compareUnsigned(lastGrants.getOrDefault(told.key(), 0L), told.fencingToken()) > 0,
                release.address().equals(told.holder())));
    }

    /** Notes that another process serves from this instant, which has its own numbers for connections. */
    void renumber(long sinceNanos) {
        numberedSinceNanos = sinceNanos;
    }

    void clear() {
        forced.clear();
        unexplained.clear();
        awaitingJournal.clear();
        lastGrants.clear();
    }
}
