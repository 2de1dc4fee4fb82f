package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Groups events into transitions, so that no scene shows a change before the event that causes it. */
final class SceneRecorder {
    private final Function<ServiceState, SceneState> sceneOf;
    private final List<Transition> transitions = new ArrayList<>();
    private final List<SceneEvent> causes = new ArrayList<>();
    private ServiceState service;

    SceneRecorder(ServiceState start, Function<ServiceState, SceneState> sceneOf) {
        this.service = start;
        this.sceneOf = sceneOf;
    }

    /** Returns the service's state as it was last recorded. */
    ServiceState service() {
        return service;
    }

    SceneState scene() {
        return sceneOf.apply(service);
    }

    /** Keeps an event back, to show it together with the change that it is about to cause. */
    void announce(SceneEvent cause) {
        causes.add(cause);
    }

    /** Records the announced events and these, if there are any, with the present scene. */
    void record(List<SceneEvent> events) {
        causes.addAll(events);
        if (!causes.isEmpty()) {
            transitions.add(new Transition(List.copyOf(causes), scene()));
            causes.clear();
        }
    }

    /** Records the time that has passed on the service, and then its new state. */
    void recordService(ServiceState next, List<SceneEvent> events) {
        if (next.nowNanos() > service.nowNanos()) {
            record(List.of());
            recordTime(next.nowNanos() - service.nowNanos());
        }
        boolean isSilentChange = causes.isEmpty() && events.isEmpty() && !next.equals(service);
        service = next;
        if (isSilentChange) {
            List<SceneEvent> last =
                    transitions.isEmpty() ? List.of() : transitions.removeLast().events();
            transitions.add(new Transition(last, scene()));
        } else {
            record(events);
        }
    }

    private void recordTime(long nanos) {
        service = service.later(nanos);
        long total = nanos;
        List<SceneEvent> last =
                transitions.isEmpty() ? List.of() : transitions.getLast().events();
        if (last.size() == 1 && last.getFirst() instanceof SceneEvent.TimePasses(long earlier)) {
            transitions.removeLast();
            total += earlier;
        }
        record(List.of(new SceneEvent.TimePasses(total)));
    }

    List<Transition> drain() {
        List<Transition> drained = List.copyOf(transitions);
        transitions.clear();
        return drained;
    }
}
