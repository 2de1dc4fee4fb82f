package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.OutageLog;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Joins the state updates (steps) from a server's history and the live updates after them into one sequence. The two
 * overlap, because a server starts a subscription with the recent events that it still has. The sequence numbers show
 * which events are duplicates and how many are missing. This class is not thread-safe.
 */
final class JoinedSteps {
    /**
     * The maximum number of past events that are kept for the console's event list. Users find older events by going
     * back in the server's history.
     */
    private static final int MAX_LISTED = 100_000;

    private final Consumer<Step> joined;
    private final Map<String, Long> lastSequences = new HashMap<>();
    private final ArrayDeque<HistoryEvents.Batch> listed = new ArrayDeque<>();
    private int listedEvents;
    private OutageLog listedOutages = OutageLog.NONE;
    private String serverId = "";

    /**
     * One update of the console's state: the new state, the changed keys and new events, and the local monotonic
     * instant.
     */
    record Step(ConsoleState state, Changes changes, long atNanos) {}

    JoinedSteps(Consumer<Step> joined) {
        this.joined = joined;
    }

    void addEarlier(Step step) {
        Changes changes = add(step);
        List<Outage> outages = step.state().outages().since(listedOutages);
        listedOutages = step.state().outages();
        if (!changes.events().isEmpty() || !outages.isEmpty()) {
            listed.add(new HistoryEvents.Batch(step.state().nodes().sourceName(), changes.events(), outages));
            listedEvents += changes.events().size();
            while (listedEvents > MAX_LISTED) {
                listedEvents -= listed.removeFirst().events().size();
            }
        }
    }

    /** Returns the events that came from the server's history. Call this method before {@link #addLive}. */
    HistoryEvents earlier() {
        return new HistoryEvents(listed, lastSequences);
    }

    void addLive(Step step) {
        var _ = add(step);
    }

    /**
     * Removes duplicate events from a state update and passes the update on. A restart is not reported as a new server,
     * so that earlier statistics are kept. The holds and waits that were open end where the events break off.
     */
    private Changes add(Step step) {
        String id = step.state().facts().welcome().getServerId();
        String newSource = id.equals(serverId) || !step.state().nodes().isCluster()
                ? ""
                : step.state().nodes().sourceName();
        serverId = id;
        Changes told = step.changes();
        long last = lastSequences.getOrDefault(id, 0L);
        List<ReportedEvent> events = told.events().stream()
                .dropWhile(event -> event.sequence() <= last)
                .toList();
        long missed = last == 0 || events.isEmpty() ? 0 : events.getFirst().sequence() - last - 1;
        if (!events.isEmpty()) {
            lastSequences.put(id, events.getLast().sequence());
        }
        Changes changes = new Changes(
                told.replaceAll(), false, told.keys(), told.gone(), events, missed, newSource, told.resumed());
        joined.accept(new Step(step.state(), changes, step.atNanos()));
        return changes;
    }
}
