package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.TimeUnit;

/**
 * Adds each minute that is over to the running step of each period, and makes the journal's entries of those steps. This
 * class is not thread-safe.
 */
public final class SumsWriter {
    /** A late booking can still belong to the step before. */
    private static final int MAX_OPEN = 2 * Period.values().length;

    private final Minutes minutes;

    /** These have all rows, also those for which their entries had no room. */
    private final Map<String, Open> open = new BoundedMap<>(MAX_OPEN, true);

    /**
     * A step to which this writer adds.
     *
     * @param inheritedUntilMillis up to when it came from the journal. A monitor that has read the history knows those minutes too
     */
    private record Open(String id, Step sums, long inheritedUntilMillis) {}

    public SumsWriter(Minutes minutes) {
        this.minutes = minutes;
    }

    /**
     * Returns the entries, without dates, that have changed. The journal must have been read with its sums.
     *
     * @param leaderSlot names an entry that begins now. Nodes that cannot read each other's journals then each have their
     *     own for the time in which they lead, and a reader adds them up
     */
    public List<JournalEntry> due(Journal journal, int leaderSlot) {
        NavigableMap<Long, Step> ended = minutes.takeEnded();
        List<JournalEntry> due = new ArrayList<>();
        for (Period period : Period.values()) {
            ended.keySet().stream().map(period::stepAt).distinct().forEachOrdered(startMillis -> {
                Open step = open(journal, period, startMillis, leaderSlot);
                long endMillis = startMillis + period.stepMillis();
                Collection<Step> news = ended.subMap(Math.max(startMillis, step.inheritedUntilMillis()), endMillis)
                        .values();
                news.forEach(step.sums()::add);
                if (!news.isEmpty()) {
                    due.add(step.sums().toEntry(step.id(), period, startMillis));
                }
            });
        }
        return due;
    }

    /** The journal is ahead if another monitor has been the judge. */
    private Open open(Journal journal, Period period, long startMillis, int leaderSlot) {
        String step = period.stored().getNumber() + "-" + startMillis / period.stepMillis();
        Open own = open.computeIfAbsent(step, _ -> new Open(step + "-" + leaderSlot, new Step(), 0));
        List<JournalEntry> stored = Step.entriesOf(journal, period, startMillis);
        if (!stored.isEmpty() && stored.getLast().getSums().getUntilMillis() > own.sums().untilMillis) {
            Step sums = Step.decode(stored.getLast().getSums(), period);
            // Only a wrong clock dates sums in the future. They then stand for no more time than they have observed.
            long latestMillis = Math.max(
                    minutes.runningUntilMillis(), startMillis + TimeUnit.NANOSECONDS.toMillis(sums.observedNanos));
            own = new Open(stored.getLast().getId(), sums, Math.min(sums.untilMillis, latestMillis));
            open.put(step, own);
        }
        return own;
    }
}
