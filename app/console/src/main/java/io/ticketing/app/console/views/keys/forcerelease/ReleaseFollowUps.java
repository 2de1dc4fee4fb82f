package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tells the operator, a few seconds after a force release, who got the keys and whether their queues move. A queue that
 * stands is watched for a minute, and reported again if it moves. Use this class only on the JavaFX thread.
 */
public final class ReleaseFollowUps {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long WATCH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Texts texts = Texts.forPackageOf(ReleaseFollowUps.class);
    private final Map<Long, Watch> byRequest = new LinkedHashMap<>();
    private final KeysViewModel keys;
    private final NameLookup lookup;
    private final Notifier notices;
    private long newestId = Long.MIN_VALUE;

    private static final class Watch {
        final FollowedRelease release = new FollowedRelease();
        RequestEntry entry;
        long dueAfterNanos = INTERVAL_NANOS;
        boolean hasGap;
        boolean wasReported;

        Watch(RequestEntry entry) {
            this.entry = entry;
        }
    }

    public ReleaseFollowUps(KeysViewModel keys, NameLookup lookup, Notifier notices) {
        this.keys = keys;
        this.lookup = lookup;
        this.notices = notices;
    }

    /** Notes new force releases, and the grants that follow them. */
    public void accept(Frame frame) {
        frame.state().requests().reversed().forEach(this::note);
        if (frame.newServer()) {
            byRequest.clear();
        }
        for (Watch watch : byRequest.values()) {
            watch.hasGap |= frame.missedEvents() > 0 || !frame.outages().isEmpty();
            frame.events().forEach(watch.release::accept);
        }
    }

    private void note(RequestEntry entry) {
        if (entry.isForced() && entry.id() > newestId) {
            newestId = entry.id();
            byRequest.put(entry.id(), new Watch(entry));
        }
        Watch watch = byRequest.get(entry.id());
        if (watch != null) {
            watch.entry = entry;
            watch.release.follow(entry);
        }
    }

    /** Posts the notices that are due. */
    public void tick() {
        for (Watch watch : List.copyOf(byRequest.values())) {
            long ageNanos = keys.paceNanos() - watch.entry.endedNanos();
            if (!watch.entry.isRunning() && ageNanos >= watch.dueAfterNanos) {
                watch.dueAfterNanos = ageNanos + INTERVAL_NANOS;
                if (report(watch, ageNanos) || ageNanos >= WATCH_NANOS) {
                    byRequest.remove(watch.entry.id());
                }
            }
        }
    }

    /** Posts a notice if there is news, and returns whether the matter is settled. */
    private boolean report(Watch watch, long ageNanos) {
        List<Key> released = watch.entry.singleRequests().stream()
                .filter(each -> each.status() instanceof RequestStatus.Released)
                .map(RequestEntry::key)
                .toList();
        if (released.isEmpty()) {
            return true;
        }
        String subject = new RequestStatusFormatter(lookup).subjectOf(watch.entry);
        if (watch.hasGap || !keys.state().link().isLive()) {
            notices.warn(texts.text("after.unseen", subject));
            return true;
        }
        FollowedRelease.Outcome outcome = watch.release.outcomeOf(released, keys.liveKeys());
        boolean isSettled = outcome.progress() == FollowedRelease.Progress.EMPTY
                || outcome.progress() == FollowedRelease.Progress.MOVING;
        if (isSettled || !watch.wasReported) {
            boolean isOne = watch.entry.singleRequests().size() == 1;
            notices.show(
                    isSettled ? Severity.NOTICE : Severity.WARNING,
                    texts.text(
                            "after",
                            subject,
                            queues(outcome, isOne, Formats.seconds(ageNanos)),
                            successors(outcome.successors(), isOne)));
            watch.wasReported = true;
        }
        return isSettled;
    }

    private String queues(FollowedRelease.Outcome outcome, boolean isOne, String age) {
        return switch (outcome.progress()) {
            case EMPTY -> texts.text("after.empty");
            case MOVING ->
                texts.text(isOne ? "after.moving" : "after.moving.several", outcome.grants(), age, outcome.waiters());
            case UNKNOWN -> texts.text("after.waiting", outcome.waiters());
            case STANDING ->
                isOne
                        ? texts.text("after.standing", outcome.waiters())
                        : texts.text("after.standing.several", outcome.standing(), outcome.waiters());
        };
    }

    private String successors(List<String> addresses, boolean isOne) {
        if (addresses.isEmpty()) {
            return texts.text("after.nobody");
        }
        String first = addresses.getFirst().isEmpty() ? texts.text("somebody") : lookup.client(addresses.getFirst());
        if (isOne) {
            return texts.text("after.successor", first);
        }
        return texts.text(
                addresses.stream().allMatch(addresses.getFirst()::equals)
                        ? "after.successor.same"
                        : "after.successor.several",
                addresses.size(),
                first);
    }
}
