package io.ticketing.app.ui.overview;

import io.ticketing.app.insight.blocking.Blocker;
import io.ticketing.app.insight.blocking.WaitCycle;
import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.state.Link;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Decides what is wrong in a situation, and in which order to say it. What follows from something that was said is not said again. */
final class Findings {
    /** Queues grow, and connections close, for a moment all the time. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Texts texts = Texts.beside(Findings.class);
    private final AlarmWords alarmWords = new AlarmWords();
    private final Situation situation;
    private final List<Finding> found = new ArrayList<>();
    private final Set<Key> explained = new HashSet<>();

    private Findings(Situation situation) {
        this.situation = situation;
    }

    /** The worst first; none if nothing is wrong. */
    static List<Finding> of(Situation situation) {
        Findings findings = new Findings(situation);
        return findings.ofLink().map(List::of).orElseGet(findings::ofServer);
    }

    /** Without news from the server, neither calm nor old trouble may be claimed. */
    private Optional<Finding> ofLink() {
        return switch (situation.state().link()) {
            case Link.Live _ -> Optional.empty();
            case Link.None _ -> unknown(texts.text("link.none"));
            case Link.Connecting _, Link.Reading _ -> unknown(texts.text("link.connecting"));
            case Link.Silent silent ->
                wrong(texts.text("link.silent", situation.time(silent.lastFrameNanos())), "connect");
            case Link.Lost lost
            when lost.reason().equals(Link.NO_PAST) -> unknown(texts.text("link.lost", lost.reason()));
            case Link.Lost lost -> wrong(texts.text("link.lost", lost.reason()), "connect");
            case Link.Refused refused -> wrong(texts.text("link.lost", refused.problem()), "connect");
            case Link.NoLeader none -> wrong(texts.text("link.leaderless", situation.time(none.sinceNanos())), "nodes");
        };
    }

    private static Optional<Finding> unknown(String sentence) {
        return Optional.of(
                new Finding(Finding.Severity.UNKNOWN, sentence, to -> to.view().accept("connect")));
    }

    private static Optional<Finding> wrong(String sentence, String viewId) {
        return Optional.of(
                new Finding(Finding.Severity.WRONG, sentence, to -> to.view().accept(viewId)));
    }

    private List<Finding> ofServer() {
        if (!situation.state().nodes().divergences().all().isEmpty()) {
            wrong(texts.text("diverged"), "nodes").ifPresent(found::add);
        }
        List<WaitCycle> cycles = situation.insight().graph().cycles().stream()
                .filter(cycle -> cycle.certain() || situation.nanosSince(closedNanos(cycle)) >= LASTING_NANOS)
                .toList();
        for (Blocker blocker : situation.insight().blockers().worst()) {
            Key key = blocker.keys().getFirst().key();
            if (isTrouble(blocker) && !explained.contains(key)) {
                cycles.stream()
                        .filter(cycle -> keysOf(cycle).contains(key))
                        .findFirst()
                        .ifPresentOrElse(this::add, () -> add(blocker));
                explain(blocker.keys());
            }
        }
        cycles.forEach(this::add);
        situation.alarms().current().forEach(this::add);
        return List.copyOf(found);
    }

    /** The threshold for a wait counts for the blockage as a whole, since clients that give up and ask again never pass it. */
    private boolean isTrouble(Blocker blocker) {
        long lasted = situation.nanosSince(blocker.sinceNanos());
        return (lasted >= LASTING_NANOS && (blocker.isGrowing() || isGone(blocker)))
                || situation.thresholds().stream()
                        .anyMatch(threshold ->
                                threshold instanceof Threshold.WaitTime wait && lasted > wait.limitNanos());
    }

    private static boolean isGone(Blocker blocker) {
        return blocker.holder().presence() == ObservedHolder.Presence.GONE;
    }

    private void explain(List<Blocker.BlockedKey> keys) {
        for (Blocker.BlockedKey blocked : keys) {
            explained.add(blocked.key());
            blocked.victims().forEach(victim -> explain(victim.keys()));
        }
    }

    private void add(Blocker blocker) {
        List<Key> keys = blocker.keys().stream().map(Blocker.BlockedKey::key).toList();
        String course = blocker.isGrowing() ? "growing" : "steady";
        String sentence = texts.text(
                (isGone(blocker) ? "gone." : "blocks.") + course,
                situation.names().key(keys.getFirst()),
                blocker.party().name(situation.names()),
                texts.text(
                        blocker.waiting() == blocker.clients() ? "victims.clients" : "victims.requests",
                        blocker.clients(),
                        blocker.waiting()),
                situation.time(blocker.sinceNanos()));
        found.add(new Finding(
                Finding.Severity.WRONG, sentence, keys, blocker.party().address(), to -> to.subject()
                        .accept(new Subject.OfKey(keys.getFirst()))));
    }

    private void add(WaitCycle cycle) {
        List<Key> keys = keysOf(cycle);
        if (explained.addAll(keys)) {
            String named = keys.stream().map(situation.names()::key).collect(Collectors.joining(", "));
            String sentence = texts.text(
                    cycle.certain() ? "cycle.certain" : "cycle.possible",
                    cycle.links().size(),
                    situation.time(closedNanos(cycle)),
                    named);
            found.add(new Finding(
                    Finding.Severity.WRONG, sentence, keys, "", to -> to.view().accept("blocking")));
        }
    }

    private static List<Key> keysOf(WaitCycle cycle) {
        return cycle.links().stream().map(WaitLink::key).sorted().toList();
    }

    /** When the last of its waits began, which may be long before the console found it. */
    private static long closedNanos(WaitCycle cycle) {
        return cycle.links().stream()
                .mapToLong(link -> link.request().sinceNanos())
                .max()
                .orElseThrow();
    }

    private void add(Alarm alarm) {
        List<Key> keys = alarm.about() instanceof AlarmSubject.OfKey(Key key) ? List.of(key) : List.of();
        if (keys.isEmpty() || explained.addAll(keys)) {
            String about = alarmWords.about(alarm, situation.names());
            String kind =
                    switch (alarm.threshold()) {
                        case Threshold.Waiters _ -> "waiters";
                        case Threshold.WaitTime _ -> "wait";
                        case Threshold.Share _, Threshold.Rate _ -> "refusals";
                        case Threshold.Expiries _ -> "expiries";
                        case Threshold.LeaderChanges _ -> "changes";
                        case Threshold.NodeDown _ -> "down";
                    };
            String sentence =
                    texts.text("alarm." + kind, situation.time(alarm.start().nanos()), about, alarmWords.worst(alarm));
            found.add(new Finding(
                    Finding.Severity.WRONG, sentence, keys, "", to -> to.alarm().accept(alarm)));
        }
    }
}
