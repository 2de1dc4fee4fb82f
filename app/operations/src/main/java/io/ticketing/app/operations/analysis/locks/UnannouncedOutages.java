package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the outages that no observed restart or change of leader reveals, and adds them to the {@link Coverage}. No
 * client can release during an outage, so the holds that span one say nothing about their work.
 */
final class UnannouncedOutages {
    private static final long SECOND = 1_000_000_000L;

    /** A working server sends statistics at least once a second, and answers a release at once. */
    private static final long STALL_NANOS = 3 * SECOND;

    /** A working server removes an expired grant with its next sweep, which is due every 5 s. */
    private static final long OVERDUE_NANOS = 5 * SECOND + STALL_NANOS;

    private static final int MAX_OPEN_RELEASES = 10_000;

    private final Coverage coverage;
    private final Map<Long, ReportedEvent> openReleases = new BoundedMap<>(MAX_OPEN_RELEASES, false);
    private String serverId = "";
    private long term;
    private long statisticsNanos;
    private long downSinceNanos = Long.MAX_VALUE;
    private long stalledSinceNanos = Long.MAX_VALUE;
    private long graceSinceNanos = Long.MAX_VALUE;
    private @Nullable Heard heard;
    private @Nullable Silence silence;

    private record Heard(long nanos, long wallMillis) {}

    private record Silence(long fromNanos, long toNanos) {}

    UnannouncedOutages(Coverage coverage) {
        this.coverage = coverage;
    }

    /** Call this method before the update's events are applied, because they may be the first sign of an outage's end. */
    void update(Nodes nodes, List<ReportedEvent> events, long nowNanos) {
        if (downSinceNanos <= nowNanos - SECOND) {
            coverage.addOutage(downSinceNanos, nowNanos);
            if (nodes.isDownBehindRelay()) {
                coverage.addDowntime(downSinceNanos, nowNanos);
            }
        }
        downSinceNanos = isDown(nodes) ? Math.min(downSinceNanos, nowNanos) : Long.MAX_VALUE;
        noteStall(nodes);
        noteGrace(nodes);
        ServerFacts facts = nodes.facts();
        if (facts.statisticsNanos() != 0 && facts.statisticsNanos() != statisticsNanos) {
            noteTenure(nodes);
            statisticsNanos = facts.statisticsNanos();
            hear(new Heard(statisticsNanos, facts.figures().getClock().getWallMillis()));
        } else if (heard != null
                && !events.isEmpty()
                && serverId.equals(facts.welcome().getServerId())) {
            ReportedEvent last = events.getLast();
            hear(new Heard(nowNanos, last.wallMillis() + TimeUnit.NANOSECONDS.toMillis(nowNanos - last.atNanos())));
        }
    }

    /** Each report dates the stall a little differently, and only a period that begins no later replaces the last one. */
    private void noteStall(Nodes nodes) {
        Optional<CommitStall> stall = CommitStall.of(nodes);
        stalledSinceNanos = stall.map(found -> Math.min(stalledSinceNanos, found.sinceNanos()))
                .orElse(Long.MAX_VALUE);
        stall.map(found -> found.server().facts().statisticsNanos()).ifPresent(untilNanos -> {
            coverage.addOutage(stalledSinceNanos, untilNanos);
            coverage.addDowntime(stalledSinceNanos, untilNanos);
        });
    }

    /** The period reaches beyond the report, because events arrive between two reports. */
    private void noteGrace(Nodes nodes) {
        Optional<Grace> grace = Grace.of(nodes);
        graceSinceNanos = grace.map(found -> Math.min(graceSinceNanos, found.sinceNanos()))
                .orElse(Long.MAX_VALUE);
        grace.ifPresent(found -> coverage.addGrace(
                graceSinceNanos, Math.min(found.endNanos(), nodes.facts().statisticsNanos() + STALL_NANOS)));
    }

    private static boolean isDown(Nodes nodes) {
        return nodes.isDownBehindRelay()
                || nodes.missingLeader()
                        .filter(missing -> switch (missing) {
                            case MissingLeader.NoMajority _,
                                    MissingLeader.NoneElected _,
                                    MissingLeader.NotSeenByRelay _ -> true;
                            case MissingLeader.Undecided _, MissingLeader.Unreachable _, MissingLeader.Unrecorded _ ->
                                false;
                        })
                        .isPresent();
    }

    /** An outage of unknown length preceded the process or term in which observation begins. Later ones leave a gap. */
    private void noteTenure(Nodes nodes) {
        ServerFacts facts = nodes.facts();
        boolean isKnown = serverId.equals(facts.welcome().getServerId())
                && term == facts.figures().getTerm();
        if (isKnown || (nodes.isCluster() && nodes.leader().isEmpty())) {
            return;
        }
        if (serverId.isEmpty() && (nodes.isCluster() || facts.welcome().getKeepsLocks())) {
            long startNanos = nodes.isCluster() ? nodes.leader().orElseThrow().claimedSinceNanos() : facts.startNanos();
            coverage.addOutage(startNanos - SECOND, startNanos);
        }
        serverId = facts.welcome().getServerId();
        term = facts.figures().getTerm();
        heard = null;
        silence = null;
    }

    /** Both clocks must show the silence, because frames can be delayed and a wall clock can be set. */
    private void hear(Heard next) {
        if (heard != null
                && next.nanos() - heard.nanos() >= STALL_NANOS
                && TimeUnit.MILLISECONDS.toNanos(next.wallMillis() - heard.wallMillis()) >= STALL_NANOS) {
            silence = new Silence(heard.nanos(), next.nanos());
            coverage.addOutage(heard.nanos(), next.nanos());
        }
        heard = next;
    }

    void onEvent(ReportedEvent event) {
        if (silence != null
                && event.atNanos() > silence.fromNanos() + 2 * SECOND
                && event.atNanos() < silence.toNanos() - STALL_NANOS) {
            // The server was working, and only this program did not hear it.
            coverage.removeOutage(silence.fromNanos(), silence.toNanos());
            silence = null;
        }
        if (event.isKeepAlive()) {
            // All keep-alives have the same token, so a reply could be paired with another client's request.
            return;
        }
        if (event.kind() == ObservedEvent.Kind.RELEASE_REQUESTED) {
            openReleases.put(event.fencingToken(), event);
        } else if (event.kind() == ObservedEvent.Kind.RELEASED || event.kind() == ObservedEvent.Kind.NOT_CURRENT) {
            ReportedEvent request = openReleases.remove(event.fencingToken());
            if (request != null && ServerTime.betweenNanos(request, event) >= STALL_NANOS) {
                // This is all that a relay sees of a paused server.
                coverage.addOutage(request.atNanos(), event.atNanos());
                coverage.addDowntime(request.atNanos(), event.atNanos());
            }
        }
    }

    /** A grant that outlived its lease reveals an outage even if nobody observed the server at that time. */
    void holdEnded(EndedSpan hold) {
        long overdueNanos = hold.lastedNanos() - hold.leaseNanos();
        if (hold.leaseNanos() > 0
                && overdueNanos >= OVERDUE_NANOS
                && !coverage.hasOutage(hold.span().fromNanos(), hold.span().toNanos())) {
            coverage.addOutage(hold.span().toNanos() - overdueNanos, hold.span().toNanos());
        }
    }
}
