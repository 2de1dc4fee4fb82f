package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.operations.action.story.Ordinals;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.LockEnd;
import io.ticketing.app.operations.state.OwnLock;
import io.ticketing.app.operations.state.QueuePlace;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words where the operator's locks and waits stand: the cells of a row, and the warnings outside the bar. */
final class OwnTexts {
    private final Texts texts = Texts.forPackageOf(OwnTexts.class);
    private final OwnKeys keys;
    private final NameLookup names;
    private final RequestStatusFormatter statuses;
    private final RequestStory story;

    OwnTexts(OwnKeys keys, NameLookup names) {
        this.keys = keys;
        this.names = names;
        this.story = new RequestStory(names);
        this.statuses = new RequestStatusFormatter(names);
    }

    String key(OwnLine line) {
        return MissingLetters.escaped(KeyText.escaped(line.shown().key()));
    }

    String state(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        return switch (line.state()) {
            case LOST -> texts.text("state.lost");
            case ENDING, HELD -> ofLock(line);
            case RUNNING -> entry.isAcquire() ? ofWait(entry) : texts.text("state.releasing");
            case UNKNOWN, FAILED, DONE -> ofOutcome(entry, now);
        };
    }

    private String ofLock(OwnLine line) {
        if (line.isFollowUpRunning()) {
            return texts.text(line.newest().isAcquire() ? "state.keeping" : "state.releasing");
        }
        if (line.state() == OwnLine.State.ENDING) {
            return texts.text("state.ending");
        }
        if (!keys.isLive()) {
            return texts.text("state.held.stale");
        }
        int waiters = keys.lockOf(line.shown()).map(ReportedKey::waiters).orElse(0);
        return waiters == 0 ? texts.text("state.held") : texts.text("state.held.queue", Formats.count(waiters));
    }

    private String ofWait(RequestEntry entry) {
        if (entry.waitsBehindItself()) {
            return texts.text("state.behind");
        }
        if (isBetweenNodes(entry)) {
            return texts.text("state.untaken");
        }
        Optional<ReportedKey> seen = keys.keyOf(entry);
        List<ObservedWaiter> queue = seen.map(ReportedKey::queue).orElse(List.of());
        Optional<QueuePlace> place = QueuePlace.of(entry, queue);
        if (place.isPresent()) {
            boolean isExact = place.get().isCertain() && !keys.state().nodes().isRelay();
            return texts.text(
                    isExact ? "state.place" : "state.place.estimated",
                    Ordinals.of(place.get().number()));
        }
        // A server reports only the front of a long queue.
        boolean isCut = !queue.isEmpty() && seen.orElseThrow().waiters() > queue.size();
        return isCut ? texts.text("state.place.far", Formats.count(queue.size())) : texts.text("state.asked");
    }

    /** A repeated request counts as taken only once it is queued, because most are turned away within milliseconds. */
    private static boolean isBetweenNodes(RequestEntry entry) {
        return entry.lastAttempt()
                .filter(last -> !last.isOpen()
                        || (entry.attempts().size() > 2 && last.queued().isEmpty()))
                .isPresent();
    }

    private String ofOutcome(RequestEntry entry, ClockMapping now) {
        return texts.text(
                switch (entry.status()) {
                    case RequestStatus.Granted _ ->
                        entry.lossAt(now.nowNanos()).isPresent() ? "state.lost" : "state.released";
                    case RequestStatus.Unreceived _ -> "state.unreceived";
                    case RequestStatus.Released _ -> "state.released";
                    case RequestStatus.TimedOut _ -> "state.timedout";
                    case RequestStatus.Cancelled _ -> "state.cancelled";
                    case RequestStatus.NoLongerHeld _,
                            RequestStatus.Busy _,
                            RequestStatus.NotHeld _,
                            RequestStatus.NotCurrent _,
                            RequestStatus.StillHeld _,
                            RequestStatus.Refused _ -> entry.isAcquire() ? "state.ungranted" : "state.gone";
                    case RequestStatus.Unknown _,
                            RequestStatus.Left _,
                            RequestStatus.Running _,
                            RequestStatus.Batch _ -> "state.unknown";
                });
    }

    /** Returns what is left of the lease or of the wait, or an empty string if neither runs. */
    String countdown(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        long leftNanos =
                (line.isHeld() ? entry.lock().orElseThrow().leaseEndNanos() : entry.waitEndNanos()) - now.nowNanos();
        return (line.isHeld() || line.isWaiting()) && leftNanos > 0
                ? Formats.estimated(
                        Formats.seconds(leftNanos),
                        line.isHeld() && keys.state().nodes().isRelay())
                : "";
    }

    /** Returns what differs from the usual, the most important first. It is empty for most rows. */
    String note(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        return joined(
                switch (line.state()) {
                    case LOST ->
                        Stream.of(
                                Optional.of(texts.text("note.stop")),
                                entry.explanationIn(names.releases(), now.nowNanos())
                                        .map(release -> Texts.localized(release.sentence()))
                                        .or(() -> entry.lossAt(now.nowNanos()).map(end -> causeOf(end, now))),
                                holderNow(entry, now));
                    case ENDING, HELD ->
                        Stream.of(
                                line.followUp()
                                        .filter(later -> !later.isRunning())
                                        .map(this::whyItFailed),
                                survival(entry, now),
                                originOf(entry),
                                keys.whyNotKeep(entry, now.nowNanos())
                                        .filter(_ -> keys.isLive() && !line.isFollowUpRunning()));
                    case RUNNING -> Stream.of(whyItWaits(entry), lostPlace(entry, now));
                    case UNKNOWN -> Stream.of(whyUnknown(entry));
                    case FAILED, DONE -> Stream.of();
                });
    }

    /** Returns the sentence that warns of a loss, or else of the end of the lease. */
    String warning(OwnLine line, ClockMapping now) {
        return line.shown()
                .lossAt(now.nowNanos())
                .map(end -> story.shortLoss(key(line), line.shown(), end, now))
                .orElseGet(() -> texts.text("warning.ending", key(line), leaseEnd(line.shown(), now)));
    }

    String warningWithAdvice(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        return joined(Stream.of(
                Optional.of(entry.lossAt(now.nowNanos())
                        .map(end -> story.loss(key(line), entry, end, now))
                        .orElseGet(() -> warning(line, now))),
                line.isHeld()
                        ? keys.whyNotKeep(entry, now.nowNanos())
                        : Optional.of(texts.text("warning.stop", Formats.unsigned(entry.fencingToken())))));
    }

    boolean isExplained(OwnLine line, ClockMapping now) {
        return line.shown().explanationIn(names.releases(), now.nowNanos()).isPresent();
    }

    private static String joined(Stream<Optional<String>> sentences) {
        return sentences.flatMap(Optional::stream).collect(Collectors.joining(" "));
    }

    private String causeOf(LockEnd end, ClockMapping now) {
        String time = time(end.atNanos(), now);
        return switch (end.cause()) {
            case EXPIRED -> texts.text("lost.expired", time);
            case RELEASED -> texts.text("lost.released", client(end.releaser()), time);
            case UNDELIVERED -> texts.text("lost.undelivered", time);
            case RESTART -> texts.text("lost.restart", time);
            case HANDOVER -> texts.text("lost.handover", time);
            case UNSEEN -> texts.text("lost.unseen", time);
            case WHILE_AWAY -> texts.text("lost.away");
        };
    }

    private Optional<String> whyUnknown(RequestEntry entry) {
        return entry.status() instanceof RequestStatus.Unknown unknown
                ? Optional.of(texts.text("note.unknown", unknown.problem()))
                : Optional.empty();
    }

    private String whyItFailed(RequestEntry later) {
        boolean wasBehind = later.status() instanceof RequestStatus.Cancelled
                && later.lastAttempt()
                        .flatMap(Attempt::queued)
                        .filter(queued -> queued.place() > 1)
                        .isPresent();
        return wasBehind ? texts.text("note.unkept") : texts.text("note.failed", statuses.of(later.status()));
    }

    private Optional<String> survival(RequestEntry entry, ClockMapping now) {
        return entry.lock().stream()
                .flatMap(lock -> lock.survivals().reversed().stream())
                .findFirst()
                .filter(_ -> keys.isLive())
                .map(last -> texts.text("note.survived", last.node(), time(last.atNanos(), now)));
    }

    private Optional<String> originOf(RequestEntry entry) {
        if (entry.origin().isHandover()) {
            return Optional.of(
                    texts.text("note.replaced", Formats.unsigned(entry.origin().replacedToken())));
        }
        return entry.origin().isRecalled() ? Optional.of(texts.text("note.recalled")) : Optional.empty();
    }

    private Optional<String> lostPlace(RequestEntry entry, ClockMapping now) {
        return entry.attempts().reversed().stream()
                .filter(attempt -> attempt.placeLostNanos().isPresent())
                .findFirst()
                .map(lost -> texts.text(
                        "note.place.lost",
                        lost.node(),
                        time(lost.placeLostNanos().getAsLong(), now)));
    }

    private Optional<String> whyItWaits(RequestEntry entry) {
        if (entry.waitsBehindItself()) {
            return Optional.of(texts.text("note.behind"));
        }
        if (isBetweenNodes(entry)) {
            return Optional.of(texts.text("note.trying"));
        }
        return entry.isAcquire() && !keys.isLive() ? Optional.of(texts.text("note.stale")) : Optional.empty();
    }

    /** Names the next holder only if live data shows one. A key without one may be just between two holders. */
    private Optional<String> holderNow(RequestEntry entry, ClockMapping now) {
        return keys.keyOf(entry)
                .filter(seen -> !seen.isExpiredAt(now.nowNanos()))
                .map(ReportedKey::holder)
                .filter(other -> other.fencingToken() != entry.fencingToken())
                .map(other -> ofHolder(entry, other));
    }

    private String ofHolder(RequestEntry lost, ObservedHolder other) {
        return keys.state().holds(lost.key(), other.fencingToken())
                ? texts.text("note.own", Formats.unsigned(other.fencingToken()))
                : texts.text("note.held", client(other.address()));
    }

    private String client(String address) {
        return address.isEmpty() ? texts.text("somebody") : names.client(address);
    }

    private String leaseEnd(RequestEntry entry, ClockMapping now) {
        OwnLock lock = entry.lock().orElseThrow();
        return Formats.estimated(
                time(lock.leaseEndNanos(), now),
                !lock.isObserved() || keys.state().nodes().isRelay());
    }

    private static String time(long nanos, ClockMapping now) {
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }
}
