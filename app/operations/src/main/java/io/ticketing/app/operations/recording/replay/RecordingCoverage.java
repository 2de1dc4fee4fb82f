package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ReportedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What a recording holds and what it lacks. Times are by the recorder's wall clock, in milliseconds since 1970.
 *
 * @param holes the periods without keys in which a node's history is missing, oldest first
 * @param eventsOnly the parts of the holes, and of the time before the start, whose events a node has sent later, oldest
 *     first
 * @param missedEvents the number of events that were skipped at other times
 */
public record RecordingCoverage(
        long fromMillis, long toMillis, List<Period> holes, List<Period> eventsOnly, long missedEvents) {
    /** The histories of two nodes meet only to within a few samples, so a shorter period is not worth naming. */
    private static final long MIN_MILLIS = 2_000;

    /** A period of the wall clock. */
    public record Period(long fromMillis, long toMillis) {
        private Period spanning(Period other) {
            return new Period(Math.min(fromMillis, other.fromMillis), Math.max(toMillis, other.toMillis));
        }
    }

    /** Reads a whole recording. This method blocks. */
    public static RecordingCoverage of(Path file) throws IOException {
        try (Recording recording = Recording.open(file)) {
            recording.requireNodes();
            return new Reader(recording).read();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** Returns the parts of a period of which the recording has neither keys nor events, oldest first. */
    public List<Period> lackingOf(Period wanted) {
        List<Period> unrecorded = new ArrayList<>(holes);
        unrecorded.addFirst(new Period(Long.MIN_VALUE, fromMillis));
        unrecorded.add(new Period(toMillis, Long.MAX_VALUE));
        List<Period> joined = new ArrayList<>();
        for (Period next : unrecorded) {
            boolean continues = !joined.isEmpty() && joined.getLast().toMillis() >= next.fromMillis();
            joined.add(continues ? new Period(joined.removeLast().fromMillis(), next.toMillis()) : next);
        }
        List<Period> lacking = new ArrayList<>();
        for (Period gap : joined) {
            long sinceMillis = gap.fromMillis();
            for (Period events : within(gap, eventsOnly)) {
                lacking.add(new Period(sinceMillis, events.fromMillis()));
                sinceMillis = Math.max(sinceMillis, events.toMillis());
            }
            lacking.add(new Period(sinceMillis, gap.toMillis()));
        }
        return within(wanted, lacking);
    }

    /** Returns the parts of a period of which the recording has the events but not the keys, oldest first. */
    public List<Period> eventsOnlyOf(Period wanted) {
        return within(wanted, eventsOnly);
    }

    private static List<Period> within(Period wanted, List<Period> all) {
        return all.stream()
                .map(each -> new Period(
                        Math.max(each.fromMillis(), wanted.fromMillis()), Math.min(each.toMillis(), wanted.toMillis())))
                .filter(each -> each.toMillis() - each.fromMillis() >= MIN_MILLIS)
                .toList();
    }

    /** Plays the recording into a store, which decides at each moment whose keys and events count. */
    private static final class Reader {
        private final Recording recording;
        private final Target target;
        private final Store store;
        private final List<Period> holes = new ArrayList<>();
        private final Map<LateEvents, Period> eventsOnly = new HashMap<>();
        private OptionalLong holeSinceMillis = OptionalLong.empty();
        private long nowNanos;
        private boolean hasEvents;
        private long missed;

        /** The events that one node has sent of one hole. */
        private record LateEvents(String node, long holeSinceMillis) {}

        Reader(Recording recording) {
            this.recording = recording;
            this.target = StoreSeeker.targetOf(recording);
            this.nowNanos = recording.startNanos();
            this.store = Store.onCallingThread(() -> nowNanos);
        }

        RecordingCoverage read() {
            try (store) {
                store.dispatch(new Action.TargetChosen(target, false));
                var _ = store.listen(this::accept);
                recording.forEach(entry -> {
                    nowNanos = Math.max(nowNanos, entry.atNanos());
                    store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
                });
            }
            endHole();
            return new RecordingCoverage(
                    recording.startWallMillis(),
                    recording.wallMillis(recording.endNanos()),
                    List.copyOf(holes),
                    eventsOnly.values().stream()
                            .sorted(Comparator.comparingLong(Period::fromMillis))
                            .toList(),
                    missed);
        }

        private void accept(ConsoleState state, Changes changes) {
            missed += hasEvents ? changes.missedEvents() : 0;
            hasEvents |= !changes.events().isEmpty();
            if (state.link().isLive() || state.nodes().all().stream().noneMatch(NodeState::lacksHistory)) {
                endHole();
            } else if (holeSinceMillis.isEmpty()) {
                holeSinceMillis = OptionalLong.of(recording.wallMillis(nowNanos));
            }
            for (ReportedEvent event : changes.events()) {
                long millis = recording.wallMillis(event.atNanos());
                startOfHoleAt(millis)
                        .ifPresent(since -> eventsOnly.merge(
                                new LateEvents(state.nodes().sourceName(), since),
                                new Period(millis, millis),
                                Period::spanning));
            }
        }

        /** The time before the recording counts as a hole too. */
        private OptionalLong startOfHoleAt(long millis) {
            if (holeSinceMillis.isPresent() && millis >= holeSinceMillis.getAsLong()) {
                return holeSinceMillis;
            }
            for (Period hole : holes.reversed()) {
                if (millis >= hole.fromMillis()) {
                    return millis < hole.toMillis() ? OptionalLong.of(hole.fromMillis()) : OptionalLong.empty();
                }
            }
            return millis < recording.startWallMillis() ? OptionalLong.of(Long.MIN_VALUE) : OptionalLong.empty();
        }

        private void endHole() {
            holeSinceMillis.ifPresent(since -> holes.add(new Period(since, recording.wallMillis(nowNanos))));
            holeSinceMillis = OptionalLong.empty();
        }
    }
}
