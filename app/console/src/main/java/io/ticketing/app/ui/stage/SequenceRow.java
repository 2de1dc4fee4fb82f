package io.ticketing.app.ui.stage;

import io.ticketing.app.scene.Party;
import io.ticketing.app.scene.SceneEvent;
import io.ticketing.app.scene.SceneState;
import io.ticketing.app.scene.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One row of the sequence diagram.
 *
 * @param events one event, or equal messages that nodes send to each other at the same time
 * @param share how much of the row has been played, from 0 to 1
 * @param isLatest whether the row belongs to the last step
 */
record SequenceRow(List<SceneEvent> events, SceneState before, SceneState after, double share, boolean isLatest) {
    /** Returns the rows that have begun, oldest first. */
    static List<SequenceRow> upTo(Playhead playhead) {
        List<SequenceRow> rows = new ArrayList<>();
        SceneState scene = playhead.start();
        for (int step = 0; step < playhead.steps().size(); step++) {
            boolean isLatest = step == playhead.steps().size() - 1;
            List<Transition> transitions = playhead.steps().get(step);
            for (int i = 0; i < transitions.size(); i++) {
                double share = isLatest ? playhead.shareOf(i) : 1;
                SceneState after = share < 1 ? scene : transitions.get(i).after();
                for (List<SceneEvent> events : grouped(transitions.get(i).events(), share)) {
                    rows.add(new SequenceRow(events, scene, after, share, isLatest));
                    scene = after;
                }
                scene = after;
            }
        }
        return rows;
    }

    List<SceneEvent.Travel> travels() {
        return events.stream()
                .filter(SceneEvent.Travel.class::isInstance)
                .map(SceneEvent.Travel.class::cast)
                .toList();
    }

    Stream<Party> parties() {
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
