package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Learns how the holds end that findings blame. A key's state may show that a hold is over before the event says why,
 * so a hold stays watched after its finding has ended.
 */
final class HoldEndings implements LockListener {
    private static final FindingMessage OWN = FindingMessage.of("ending.forced.own");

    private final LockTracker tracker;
    private final Map<Long, Watch> byToken = new BoundedMap<>(KeysByClient.MAX_LISTED, true);

    /** How a hold ended, and when by the local monotonic clock. The reason is blank unless somebody has given one. */
    record Ending(long atNanos, FindingMessage sentence, Optional<Release> release, String reason) {
        private Ending with(FindingMessage next, String why) {
            return new Ending(atNanos, next, release, why);
        }

        boolean isExpiry() {
            return sentence.name().equals("ending.expired");
        }

        boolean isForced() {
            return sentence.name().startsWith("ending.forced");
        }

        /** Returns whether the holder is known to have lost its key without giving it up. */
        boolean isInvoluntary() {
            return !Set.of("ending.holder", "ending.released").contains(sentence.name());
        }

        /** Returns the sentences that tell of this end. */
        List<FindingMessage> sentences() {
            return reason.isBlank() ? List.of(sentence) : List.of(sentence, FindingMessage.of("reason", reason));
        }
    }

    /** The event that released a hold, and the address of its holder. */
    record Release(ReportedEvent event, String holder) {}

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

    /**
     * Adds who has forced an end and why, as far as that is known now. Without a journal, only the console that sent the
     * release knows its reason.
     */
    Ending explain(Ending end, ConsoleState state) {
        return end.release()
                .flatMap(release -> tracker.releases()
                        .of(release.event(), release.holder())
                        .map(told -> end.with(
                                end.sentence().equals(OWN) ? OWN : FindingMessage.of("ending.forced", told.who()),
                                told.quotableReason()))
                        .or(() -> state.reasonForForcing(release.event().fencingToken())
                                .map(reason -> end.with(end.sentence(), reason))))
                .orElse(end);
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        ReportedEvent end = hold.end();
        if (end == null || byToken.isEmpty()) {
            return;
        }
        Watch watch = byToken.remove(end.fencingToken());
        if (watch != null) {
            Optional<Release> release = Optional.of(new Release(end, hold.span().address()));
            watch.ending = describe(hold.span(), end).map(sentence -> new Ending(end.atNanos(), sentence, release, ""));
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        if (!keepsLocks) {
            Ending restart = new Ending(atNanos, FindingMessage.of("ending.restart"), Optional.empty(), "");
            byToken.values().forEach(watch -> watch.ending = Optional.of(restart));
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
                tracker.isOwnForcedRelease(end.fencingToken()) ? Optional.of(OWN) : bySender("ending.forced", end);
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
