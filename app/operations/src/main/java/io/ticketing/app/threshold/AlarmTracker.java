package io.ticketing.app.threshold;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * When alarms start and end. One is raised by the first evaluation at which its threshold is passed. It ends when the threshold was
 * not passed at any evaluation for ten seconds, and then it ended when those began: what comes and goes is one alarm. Bounded.
 */
final class AlarmTracker {
    static final long QUIET_NANOS = 10_000_000_000L;
    static final int MAX_CURRENT = 200;
    static final int MAX_ENDED = 500;

    private final Map<Cause, Standing> current = new LinkedHashMap<>();
    private final ArrayDeque<Alarm> ended = new ArrayDeque<>();
    private long lastNumber;
    private int more;

    /** Which threshold, and of what. */
    record Cause(Threshold threshold, AlarmSubject about) {}

    /**
     * How far a threshold is passed.
     *
     * @param isHeardByOthers of a node that is not seen: whether other nodes hear it
     */
    record Excess(double figure, boolean isHeardByOthers) {}

    /** An alarm that stands. */
    private static final class Standing {
        private Alarm alarm;
        private @Nullable Moment quietSince;

        Standing(Alarm alarm) {
            this.alarm = alarm;
        }
    }

    /**
     * Takes what an evaluation found, and says which alarms started and ended by it.
     *
     * @param passed the thresholds that are passed, with their figures
     * @param judged which causes could be judged; the alarms of others stand as they are
     * @param startOf since when a threshold is passed that is found so for the first time
     */
    List<Alarm> evaluate(
            Map<Cause, Excess> passed, Predicate<Cause> judged, Function<Cause, Moment> startOf, Moment now) {
        List<Alarm> news = new ArrayList<>();
        current.forEach(
                (cause, standing) -> note(standing, Optional.ofNullable(passed.get(cause)), judged.test(cause), now));
        List<Cause> over = current.entrySet().stream()
                .filter(entry -> isOver(entry.getValue(), now))
                .map(Map.Entry::getKey)
                .toList();
        over.forEach(cause -> news.add(end(cause, now)));
        more = 0;
        passed.forEach((cause, excess) -> start(cause, excess, startOf).ifPresent(news::add));
        return news;
    }

    private static void note(Standing standing, Optional<Excess> excess, boolean isJudged, Moment now) {
        if (excess.isPresent()) {
            standing.alarm =
                    standing.alarm.worsened(excess.get().figure(), excess.get().isHeardByOthers());
            standing.quietSince = null;
        } else if (!isJudged) {
            standing.quietSince = null;
        } else if (standing.quietSince == null) {
            standing.quietSince = now;
        }
    }

    private static boolean isOver(Standing standing, Moment now) {
        Moment since = standing.quietSince;
        return since != null && now.nanos() - since.nanos() >= QUIET_NANOS;
    }

    private Optional<Alarm> start(Cause cause, Excess excess, Function<Cause, Moment> startOf) {
        if (current.containsKey(cause)) {
            return Optional.empty();
        }
        // Alarms of keys cannot end while the server is down, and must not keep that from being told.
        if (current.size() >= MAX_CURRENT && cause.about() instanceof AlarmSubject.OfKey) {
            more++;
            return Optional.empty();
        }
        Alarm alarm = new Alarm(
                ++lastNumber,
                cause.threshold(),
                cause.about(),
                startOf.apply(cause),
                Optional.empty(),
                excess.figure(),
                excess.isHeardByOthers());
        current.put(cause, new Standing(alarm));
        return Optional.of(alarm);
    }

    private Alarm end(Cause cause, Moment now) {
        Standing standing = Objects.requireNonNull(current.remove(cause));
        Moment since = standing.quietSince;
        Alarm over = standing.alarm.ended(since == null ? now : since);
        ended.addFirst(over);
        if (ended.size() > MAX_ENDED) {
            ended.removeLast();
        }
        return over;
    }

    /** Ends those of other thresholds at once: nobody looks at them any more. */
    void retain(Predicate<Threshold> wanted, Moment now) {
        List<Cause> unwanted = current.keySet().stream()
                .filter(cause -> !wanted.test(cause.threshold()))
                .toList();
        unwanted.forEach(cause -> end(cause, now));
    }

    long lastNumber() {
        return lastNumber;
    }

    /** Moves all numbers beyond those that another tracker gave out: who tells of new alarms knows them by rising numbers. */
    void numberAfter(long taken) {
        lastNumber += taken;
        current.values().forEach(standing -> standing.alarm = standing.alarm.numberedAfter(taken));
        for (int left = ended.size(); left > 0; left--) {
            ended.addLast(ended.removeFirst().numberedAfter(taken));
        }
    }

    void clear() {
        current.clear();
        ended.clear();
        more = 0;
    }

    AlarmsSnapshot snapshot(long missedEvents) {
        List<Alarm> stand =
                current.values().stream().map(standing -> standing.alarm).toList();
        return new AlarmsSnapshot(stand, List.copyOf(ended), more, missedEvents);
    }
}
