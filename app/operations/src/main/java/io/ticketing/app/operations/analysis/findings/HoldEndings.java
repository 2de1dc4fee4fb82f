package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Learns how the holds end that findings blame. A key's state may show that a hold is over before the event says why,
 * so a hold stays watched after its finding has ended.
 */
final class HoldEndings implements LockListener {
    private final LockTracker tracker;
    private final Map<Long, Watch> byToken = new BoundedMap<>(KeysByClient.MAX_LISTED, true);

    /** How a hold ended, and when by the local monotonic clock. */
    record Ending(long atNanos, long fencingToken, FindingMessage sentence, Optional<String> savedReason) {
        boolean isForced() {
            return sentence.name().startsWith("ending.forced");
        }

        /** Returns whether the holder is known to have lost its key without giving it up. */
        boolean isInvoluntary() {
            return !Set.of("ending.holder", "ending.released").contains(sentence.name());
        }

        /** Returns the reason that this console's operator gave for forcing this end, or that a saved incident tells. */
        Optional<FindingMessage> reasonIn(ConsoleState state) {
            return state.requests().stream()
                    .filter(request ->
                            request.forces(fencingToken) && !request.reason().isBlank())
                    .findFirst()
                    .map(RequestEntry::reason)
                    .or(() -> savedReason)
                    .map(reason -> FindingMessage.of("reason", reason));
        }
    }

    /** A blamed hold, whose ending is empty while it lasts, and stays empty if nothing shows how it ended. */
    static final class Watch {
        private Optional<Ending> ending = Optional.empty();

        Optional<Ending> ending() {
            return ending;
        }
    }

    HoldEndings(LockTracker tracker) {
        this.tracker = tracker;
    }

    Watch watch(ChargedHold hold) {
        return byToken.computeIfAbsent(hold.fencingToken(), _ -> new Watch());
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        ReportedEvent end = hold.end();
        if (end != null && !byToken.isEmpty()) {
            Watch watch = byToken.remove(end.fencingToken());
            if (watch != null) {
                watch.ending = describe(hold.span(), end)
                        .map(sentence -> new Ending(
                                end.atNanos(),
                                end.fencingToken(),
                                sentence,
                                tracker.savedReasonFor(end.fencingToken())));
            }
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        if (!keepsLocks) {
            FindingMessage restart = FindingMessage.of("ending.restart");
            byToken.forEach((token, watch) ->
                    watch.ending = Optional.of(new Ending(atNanos, token, restart, Optional.empty())));
            byToken.clear();
        }
    }

    /**
     * An operator on the holder's host looks like the holder's second connection, so only a release on the connection
     * of the grant is called the holder's own.
     */
    private Optional<FindingMessage> describe(LockSpan hold, ReportedEvent end) {
        return switch (hold.outcome()) {
            case FORCED ->
                tracker.isOwnForcedRelease(end.fencingToken())
                        ? Optional.of(FindingMessage.of("ending.forced.own"))
                        : bySender("ending.forced", end);
            case RELEASED_ELSEWHERE -> bySender("ending.elsewhere", end);
            case RELEASED ->
                hold.beginSeen()
                                && end.address().equals(hold.address())
                                && !end.address().isEmpty()
                        ? Optional.of(FindingMessage.of("ending.holder"))
                        : bySender("ending.released", end);
            case EXPIRED -> Optional.of(FindingMessage.of("ending.expired"));
            case LASTS, RETURNED, GRANTED, TIMED_OUT, DROPPED, NOT_SEEN -> Optional.empty();
        };
    }

    private static Optional<FindingMessage> bySender(String name, ReportedEvent release) {
        return release.address().isEmpty()
                ? Optional.empty()
                : Optional.of(FindingMessage.of(name, new Subject.OfAddress(ClientId.hostOf(release.address()))));
    }
}
