package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of the sequence diagram.
 *
 * @param events one event, or equal messages that nodes send to each other at the same time
 * @param share how much of the row has been played, from 0 to 1
 * @param isLatest whether the row belongs to the last step
 */
public record SequenceRow(
        List<SceneEvent> events, SceneState before, SceneState after, double share, boolean isLatest) {
    /** Returns the rows that have begun, oldest first. */
    public static List<SequenceRow> upTo(Playhead playhead) {
        List<SequenceRow> rows = new ArrayList<>();
        SceneState scene = playhead.start();
        for (int step = 0; step < playhead.steps().size(); step++) {
            boolean isLatest = step == playhead.steps().size() - 1;
            List<Transition> transitions = playhead.steps().get(step);
            for (int i = 0; i < transitions.size(); i++) {
                double share = isLatest ? playhead.shareOf(i) : 1;
                SceneState after = share < 1 ? scene : transitions.get(i).after();
                rows.addAll(rowsOf(grouped(transitions.get(i).events(), share), scene, after, share, isLatest));
                scene = after;
            }
        }
        return rows;
    }

    /** The events of a transition are drawn one below the other, so each client changes only in its own row. */
    private static List<SequenceRow> rowsOf(
            List<List<SceneEvent>> groups, SceneState before, SceneState after, double share, boolean isLatest) {
        List<SequenceRow> rows = new ArrayList<>();
        SceneState above = before;
        for (int i = 0; i < groups.size(); i++) {
            Set<Party> pending =
                    groups.stream().skip(i + 1L).flatMap(SequenceRow::partiesOf).collect(Collectors.toSet());
            SceneState below = partlyChanged(before, after, pending);
            rows.add(new SequenceRow(groups.get(i), above, below, share, isLatest));
            above = below;
        }
        return rows;
    }

    private static SceneState partlyChanged(SceneState before, SceneState after, Set<Party> pending) {
        Predicate<ClientState> isPending = client -> pending.contains(new Party.Client(client.name()));
        Predicate<Message> isUndecided = message -> pending.contains(message.from()) && pending.contains(message.to());
        return new SceneState(
                after.clockNanos(),
                mixed(before.clients(), after.clients(), isPending),
                after.nodes(),
                after.keys(),
                after.resources(),
                mixed(before.delayed(), after.delayed(), isUndecided));
    }

    private static <T> List<T> mixed(List<T> before, List<T> after, Predicate<T> isUnchanged) {
        return Stream.concat(before.stream().filter(isUnchanged), after.stream().filter(isUnchanged.negate()))
                .toList();
    }

    List<SceneEvent.Travel> travels() {
        return events.stream()
                .filter(SceneEvent.Travel.class::isInstance)
                .map(SceneEvent.Travel.class::cast)
                .toList();
    }

    Stream<Party> parties() {
        return partiesOf(events);
    }

    private static Stream<Party> partiesOf(List<SceneEvent> events) {
        return events.stream().flatMap(event -> switch (event) {
            case SceneEvent.Travel travel ->
                Stream.of(travel.message().from(), travel.message().to());
            case SceneEvent.Mark mark -> Stream.of(mark.party());
            case SceneEvent.TimePasses _ -> Stream.empty();
        });
    }

    private static List<List<SceneEvent>> grouped(List<SceneEvent> events, double share) {
        List<List<SceneEvent>> groups = new ArrayList<>();
        for (SceneEvent event : events) {
            // A mark states a result, so it appears only when the stage shows that result.
            if (share <= 0 || (share < 1 && event instanceof SceneEvent.Mark)) {
                continue;
            }
            if (groups.isEmpty() || !shareRow(groups.getLast().getLast(), event)) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(event);
        }
        return groups;
    }

    private static boolean shareRow(SceneEvent first, SceneEvent second) {
        return first instanceof SceneEvent.Travel one
                && second instanceof SceneEvent.Travel other
                && one.message().from() instanceof Party.Node
                && one.message().to() instanceof Party.Node
                && one.message().content().equals(other.message().content())
                && one.fate() == other.fate();
    }
}
