package io.ticketing.app.teaching;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.scenario.run.WriteResult;
import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.teaching.Person.Status;
import io.ticketing.app.teaching.StageState.Resource;
import io.ticketing.app.world.StepEffect;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the teaching picture of a lock and its clients (the "stage") from the steps of a scenario. The picture shows
 * the key and the resource that were used last.
 */
public final class StoryStage {
    /** The key shown in the centre of the picture until a scenario step names one. */
    public static final Key FIRST_KEY = Key.of("order:42");

    private final Map<String, Person> people = new LinkedHashMap<>();
    private Key key;
    private Optional<Resource> resource;

    private StoryStage(Scenario scenario) {
        scenario.actors().forEach(actor -> people.put(actor, Person.named(actor)));
        key = first(scenario, Step.Acquire.class)
                .map(step -> step.keys().first())
                .orElse(FIRST_KEY);
        resource = first(scenario, Step.Write.class)
                .map(step -> new Resource(step.resource(), step.fencing(), 0, Optional.empty()));
    }

    private static <S extends Step> Optional<S> first(Scenario scenario, Class<S> kind) {
        return scenario.steps().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    /**
     * Returns the picture of the lock and its clients after these steps, which must start with the scenario's first
     * step.
     */
    public static StageState after(Scenario scenario, List<StepReport> done) {
        StoryStage stage = new StoryStage(scenario);
        done.forEach(stage::applyStep);
        return done.isEmpty()
                ? stage.state(0, List.of())
                : stage.state(done.getLast().atNanos(), done.getLast().after());
    }

    private StageState state(long clockNanos, List<ScenarioKey> keys) {
        ScenarioKey middle = keys.stream()
                .filter(one -> one.key().equals(key))
                .findFirst()
                .orElse(ScenarioKey.unheld(key, List.of()));
        List<ScenarioKey> others =
                keys.stream().filter(one -> !one.key().equals(key)).toList();
        return new StageState(clockNanos, middle, others, List.copyOf(people.values()), resource);
    }

    private void applyStep(StepReport report) {
        switch (report.step()) {
            case Step.Acquire acquire -> key = acquire.keys().first();
            case Step.Release release -> key = release.keys().first();
            case Step.Check check -> key = check.key();
            case Step.Pass pass -> pass.paused().ifPresent(actor -> mark(actor, Status.PAUSED));
            case Step.Disconnect disconnect -> mark(disconnect.actor(), Status.DISCONNECTED);
            case Step.Write write -> mark(write.actor(), Status.NONE);
            case Step.Await _,
                    Step.Read _,
                    Step.Deliver _,
                    Step.Drop _,
                    Step.Pause _,
                    Step.Resume _,
                    Step.ChangeNode _,
                    Step.Assertion _ -> {}
        }
        report.effects()
                .forEach(effect -> people.computeIfPresent(effect.actor(), (_, person) -> changed(person, effect)));
        WriteResult written = report.written();
        resource = written == null
                ? resource.map(was -> new Resource(was.name(), was.fencing(), was.highestToken(), Optional.empty()))
                : Optional.of(new Resource(
                        written.step().resource(), written.step().fencing(), written.highest(), Optional.of(written)));
    }

    private void mark(String actor, Status status) {
        people.computeIfPresent(actor, (_, person) -> new Person(actor, status, person.staleToken()));
    }

    private static Person changed(Person person, StepEffect effect) {
        String name = person.name();
        return switch (effect.outcome()) {
            case QUEUED, GRANTED -> Person.named(name);
            case TIMED_OUT -> new Person(name, Status.TIMED_OUT, 0);
            case BUSY -> new Person(name, Status.BUSY, 0);
            case RELEASED -> new Person(name, Status.RELEASED, 0);
            case NOT_CURRENT -> new Person(name, Status.NOT_CURRENT, 0);
            case EXPIRED -> new Person(name, person.status(), effect.fencingToken());
            case DROPPED -> person;
        };
    }
}
