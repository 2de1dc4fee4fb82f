package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.console.views.actions.requests.Ordinals;
import io.ticketing.app.console.views.actions.requests.RequestStatusFormatter;
import io.ticketing.app.console.views.actions.requests.RequestStory;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.OwnLock;
import io.ticketing.app.operations.state.QueuePlace;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words where the operator's requests stand: one headline for each line, and the details below it. */
final class OwnSentences {
    private final Texts texts = Texts.forPackageOf(OwnSentences.class);
    private final OwnKeys keys;
    private final NameLookup names;
    private final RequestStatusFormatter statuses;
    private final RequestStory story;

    OwnSentences(OwnKeys keys, NameLookup names) {
        this.keys = keys;
        this.names = names;
        this.story = new RequestStory(names);
        this.statuses = new RequestStatusFormatter(names);
    }

    String headline(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        String key = MissingLetters.escaped(KeyText.escaped(entry.key()));
        return switch (line.state()) {
            case LOST -> story.loss(key, entry.lossAt(now.nowNanos()).orElseThrow(), now);
            case ENDING -> texts.text("own.ending", key, leaseEnd(entry, now));
            case HELD -> ofLock(line, key);
            case RUNNING -> entry.isAcquire() ? ofWait(entry, key) : texts.text("own.release.running", key);
            case FAILED, DONE -> ofOutcome(entry, key);
        };
    }

    private String ofLock(OwnLine line, String key) {
        RequestEntry entry = line.shown();
        if (!keys.isLive()) {
            return texts.text("own.held.stale", key);
        }
        if (lastSurvival(entry).isPresent()) {
            return texts.text("own.survived", key, Formats.unsigned(entry.fencingToken()));
        }
        return keys.lockOf(entry)
                .filter(seen -> !line.isFollowUpRunning()
                        && (seen.waiters() > 0 || !keys.state().nodes().isRelay()))
                .map(seen -> texts.text(seen.waiters() == 0 ? "own.held.alone" : "own.held.queue", key, seen.waiters()))
                .orElseGet(() -> texts.text("own.held", key));
    }

    private static Optional<OwnLock.Survival> lastSurvival(RequestEntry entry) {
        return entry.lock().stream()
                .flatMap(lock -> lock.survivals().reversed().stream())
                .findFirst();
    }

    private String ofWait(RequestEntry entry, String key) {
        if (entry.waitsBehindItself()) {
            return texts.text("own.behind", key);
        }
        if (isBetweenNodes(entry)) {
            return texts.text("own.untaken", key);
        }
        if (!keys.isLive()) {
            return texts.text("own.asked.stale", key);
        }
        Optional<ReportedKey> seen = keys.keyOf(entry);
        List<ObservedWaiter> queue = seen.map(ReportedKey::queue).orElse(List.of());
        Optional<QueuePlace> place = QueuePlace.of(entry, queue);
        if (place.isPresent()) {
            boolean isExact = place.get().isCertain() && !keys.state().nodes().isRelay();
            return texts.text(
                    isExact ? "own.place" : "own.place.estimated",
                    key,
                    Ordinals.of(place.get().number()));
        }
        // A server reports only the front of a long queue.
        boolean isCut = !queue.isEmpty() && seen.orElseThrow().waiters() > queue.size();
        return isCut ? texts.text("own.place.far", key, Formats.count(queue.size())) : texts.text("own.asked", key);
    }

    /** A repeated request counts as taken only once it is queued, because most are turned away within milliseconds. */
    private static boolean isBetweenNodes(RequestEntry entry) {
        return entry.lastAttempt()
                .filter(last -> !last.isOpen()
                        || (entry.attempts().size() > 2 && last.queued().isEmpty()))
                .isPresent();
    }

    private String ofOutcome(RequestEntry entry, String key) {
        return texts.text(
                switch (entry.status()) {
                    case RequestStatus.Granted _, RequestStatus.Released _ -> "own.released";
                    case RequestStatus.NoLongerHeld _ -> "own.gone";
                    case RequestStatus.TimedOut _ -> "own.timedout";
                    case RequestStatus.Cancelled _ -> "own.cancelled";
                    case RequestStatus.Busy _,
                            RequestStatus.NotHeld _,
                            RequestStatus.NotCurrent _,
                            RequestStatus.StillHeld _,
                            RequestStatus.Refused _ -> entry.isAcquire() ? "own.ungranted" : "own.unreleased";
                    case RequestStatus.Unknown _,
                            RequestStatus.Left _,
                            RequestStatus.Running _,
                            RequestStatus.Batch _ -> "own.unknown";
                },
                key);
    }

    String details(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        Stream<Optional<String>> sentences =
                switch (line.state()) {
                    case LOST ->
                        Stream.of(
                                Optional.of(holderNow(entry, now)),
                                Optional.of(texts.text("now.stop", Formats.unsigned(entry.fencingToken()))));
                    case ENDING, HELD ->
                        Stream.of(
                                Optional.of(lease(line, now)),
                                line.followUp().map(this::ofFollowUp),
                                keys.whyNotKeep(entry, now.nowNanos()).filter(_ -> !line.isFollowUpRunning()),
                                originOf(entry),
                                lostPlace(entry, now));
                    case RUNNING -> Stream.of(lostPlace(entry, now), whereItIs(entry));
                    case FAILED ->
                        Stream.of(entry.lastAttempt().map(this::lastWord), reasonOf(entry), lostPlace(entry, now));
                    case DONE -> Stream.of(Optional.of(holderNow(entry, now)));
                };
        return sentences.flatMap(Optional::stream).collect(Collectors.joining(" "));
    }

    private String lease(OwnLine line, ClockMapping now) {
        RequestEntry entry = line.shown();
        String token = Formats.unsigned(entry.fencingToken());
        if (line.state() == OwnLine.State.ENDING) {
            return texts.text("detail.token", token);
        }
        return lastSurvival(entry)
                .filter(_ -> keys.isLive())
                .map(last ->
                        texts.text("detail.survived", last.node(), time(last.atNanos(), now), leaseEnd(entry, now)))
                .orElseGet(() -> texts.text("detail.lease", token, leaseEnd(entry, now)));
    }

    private String ofFollowUp(RequestEntry later) {
        if (later.isRunning()) {
            return texts.text(later.isAcquire() ? "detail.keeping" : "detail.releasing");
        }
        boolean wasBehind = later.status() instanceof RequestStatus.Cancelled
                && later.lastAttempt()
                        .flatMap(Attempt::queued)
                        .filter(queued -> queued.place() > 1)
                        .isPresent();
        return wasBehind ? texts.text("detail.unkept") : texts.text("detail.failed", statuses.of(later.status()));
    }

    private Optional<String> originOf(RequestEntry entry) {
        if (entry.origin().isHandover()) {
            return Optional.of(texts.text(
                    "detail.replaced", Formats.unsigned(entry.origin().replacedToken())));
        }
        return entry.origin().isRecalled() ? Optional.of(texts.text("detail.recalled")) : Optional.empty();
    }

    private Optional<String> lostPlace(RequestEntry entry, ClockMapping now) {
        return entry.attempts().reversed().stream()
                .filter(attempt -> attempt.placeLostNanos().isPresent())
                .findFirst()
                .map(lost -> texts.text(
                        "detail.place.lost",
                        lost.node(),
                        time(lost.placeLostNanos().getAsLong(), now)));
    }

    private Optional<String> whereItIs(RequestEntry entry) {
        if (entry.waitsBehindItself()) {
            return Optional.of(texts.text("detail.behind"));
        }
        if (isBetweenNodes(entry)) {
            return Optional.of(texts.text("detail.trying"));
        }
        boolean hasLostPlace = entry.attempts().stream()
                .anyMatch(attempt -> attempt.placeLostNanos().isPresent());
        return entry.lastAttempt().map(last -> story.sent(last, hasLostPlace));
    }

    private String lastWord(Attempt last) {
        return last.reply()
                .map(reply -> Texts.localized(reply.sentence(last.node())))
                .orElseGet(() -> last.isOpen() ? texts.text("detail.silent", last.node()) : story.cutOff(last));
    }

    /** Returns the client's own reason for a failure. That of a request to one node only repeats the node's reply. */
    private static Optional<String> reasonOf(RequestEntry entry) {
        if (entry.origin().node().isPresent() && !entry.attempts().isEmpty()) {
            return Optional.empty();
        }
        if (entry.status() instanceof RequestStatus.Refused(Problem why)) {
            return Optional.of(Texts.localized(why));
        }
        return entry.status() instanceof RequestStatus.Unknown(Problem why)
                ? Optional.of(Texts.localized(why))
                : Optional.empty();
    }

    private String holderNow(RequestEntry entry, ClockMapping now) {
        if (!keys.isLive()) {
            return texts.text("now.unknown");
        }
        Optional<ReportedKey> key = keys.keyOf(entry).filter(seen -> !seen.isExpiredAt(now.nowNanos()));
        // The keys may not show the end of the lock yet.
        Optional<ObservedHolder> holder =
                key.map(ReportedKey::holder).filter(other -> other.fencingToken() != entry.fencingToken());
        if (holder.isEmpty()) {
            boolean isOpen = keys.state().nodes().isRelay()
                    || keys.keyOf(entry).filter(seen -> seen.waiters() > 0).isPresent();
            return texts.text(isOpen ? "now.unknown" : "now.free");
        }
        ObservedHolder other = holder.get();
        if (keys.state().holds(entry.key(), other.fencingToken())) {
            return texts.text("now.own", Formats.unsigned(other.fencingToken()));
        }
        return texts.text(
                "now.held", other.address().isEmpty() ? texts.text("somebody") : names.client(other.address()));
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
