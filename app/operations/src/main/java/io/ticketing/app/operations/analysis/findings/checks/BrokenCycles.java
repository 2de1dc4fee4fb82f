package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises the time-outs that have ended a cycle of waits. The server cannot see a client's threads, so the proof is
 * in what follows: the client that timed out gives up the key that closed the cycle.
 */
final class BrokenCycles implements LockListener {
    /** A release this soon after a time-out is a reaction to it, and hardly the work of another thread. */
    private static final long PROMPT_NANOS = Check.SECOND / 5;

    /** A client with one thread was certainly in the cycle, and may roll back its work first. */
    private static final long ROLLBACK_NANOS = 5 * Check.SECOND;

    /** A request this soon after a grant is typical of code that takes two keys in a row. */
    private static final long IN_A_ROW_NANOS = Check.SECOND / 2;

    private static final int MAX_VISITED = 32;
    private static final int MAX_REMEMBERED = 2_000;

    private final Account account;
    private final Map<Long, Cycle> byClosingToken = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Long, Cycle> broken = new BoundedMap<>(MAX_REMEMBERED, false);

    /**
     * A cycle that a time-out has ended.
     *
     * @param request the sequence number of the wait that timed out
     * @param isTypical whether it has several keys, and that wait began right after its client had got one of them
     */
    record Cycle(
            long request,
            List<Key> keys,
            List<Client> clients,
            long sinceNanos,
            long untilNanos,
            boolean isCertain,
            boolean isTypical) {}

    BrokenCycles(Account account) {
        this.account = account;
    }

    /** Searches by host, because wire 0.4 does not show which connections belong to one program. */
    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.span().outcome() != LockSpan.SpanOutcome.TIMED_OUT) {
            return;
        }
        List<List<ChargedHold>> paths = new ArrayList<>();
        Set<Key> reached = new HashSet<>();
        extend(List.of(), wait.request(), reached, paths);
        for (int next = 0; next < paths.size(); next++) {
            List<ChargedHold> path = paths.get(next);
            ChargedHold last = path.getLast();
            if (mayBeNested(wait.request(), wait.client(), last)) {
                byClosingToken.merge(last.fencingToken(), cycleOf(wait, path), BrokenCycles::likelier);
            }
            account.tracker().queues().ofHost(last.client().host()).stream()
                    .limit(MAX_VISITED)
                    .filter(own -> mayBeNested(own.queued(), own.client(), last))
                    .forEachOrdered(own -> extend(path, own.queued(), reached, paths));
        }
    }

    private static Cycle likelier(Cycle earlier, Cycle later) {
        return earlier.isTypical() && later.untilNanos() - earlier.untilNanos() <= PROMPT_NANOS ? earlier : later;
    }

    private static boolean mayBeNested(ReportedEvent request, Client sender, ChargedHold hold) {
        return request.atNanos() >= hold.grantedNanos()
                && (sender.equals(hold.client())
                        || (request.wire() == WireVersion.V0_4
                                && sender.host().equals(hold.client().host())));
    }

    private void extend(
            List<ChargedHold> path, ReportedEvent request, Set<Key> reached, List<List<ChargedHold>> paths) {
        Key key = request.keys().getFirst();
        if (reached.size() < MAX_VISITED && reached.add(key)) {
            account.chargedHoldOf(key)
                    .ifPresent(hold -> paths.add(
                            Stream.concat(path.stream(), Stream.of(hold)).toList()));
        }
    }

    private static Cycle cycleOf(EndedSpan wait, List<ChargedHold> path) {
        List<Client> clients = path.stream().map(ChargedHold::client).distinct().toList();
        boolean isCertain = clients.size() > 1
                && path.getLast().client().equals(wait.client())
                && clients.stream()
                        .allMatch(client ->
                                !client.isConcurrent() && (client.openWaits() > 0 || client.equals(wait.client())));
        return new Cycle(
                wait.span().sequence(),
                path.stream().map(ChargedHold::key).toList(),
                clients,
                wait.span().fromNanos(),
                wait.span().toNanos(),
                isCertain,
                path.size() > 1 && wait.span().fromNanos() - path.getLast().grantedNanos() <= IN_A_ROW_NANOS);
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        Cycle cycle = byClosingToken.remove(hold.span().fencingToken());
        if (cycle != null
                && hold.span().outcome() == LockSpan.SpanOutcome.RELEASED
                && hold.span().toNanos() - cycle.untilNanos() <= (cycle.isCertain() ? ROLLBACK_NANOS : PROMPT_NANOS)) {
            broken.putIfAbsent(cycle.request(), cycle);
        }
    }

    /** Returns the cycles that have ended since this instant, oldest first, and forgets the others. */
    List<Cycle> since(long nanos) {
        broken.values().removeIf(cycle -> cycle.untilNanos() < nanos);
        return List.copyOf(broken.values());
    }
}
