package io.ticketing.app.learn.puzzles;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.app.learn.simulation.ResourceSpec;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Two programs, and a failure that the learner tries to cause by scheduling them.
 *
 * @param source the file name, for messages
 * @param explanation the introduction; may be empty
 * @param hint may be empty
 * @param summary why the programs fail, or why they cannot; may be empty
 * @param isWinnable what the author claims, which {@link PuzzleSearch} can check
 */
public record Puzzle(
        String source,
        String title,
        String explanation,
        String hint,
        String summary,
        Goal goal,
        boolean isWinnable,
        Set<Fault> faults,
        List<ResourceSpec> resources,
        List<Program> programs) {
    /** The failure that wins a puzzle. */
    public enum Goal {
        /** A resource's value is not its first value plus all the changes that it has accepted. */
        LOST_UPDATE,
        /** Each program is queued behind the other one. */
        DEADLOCK
    }

    /** What the learner may do besides choosing the order of the lines. */
    public enum Fault {
        PAUSE,
        DELAY,
        DROP
    }

    /** Returns the file name without its directory and extension. */
    public String name() {
        return Scenario.nameOf(source);
    }

    /** Returns whether this resource checks fencing tokens, so that the programs send them to it. */
    public boolean isFenced(String resource) {
        return resources.stream().anyMatch(spec -> spec.name().equals(resource) && spec.fencing());
    }

    /** Returns whether the learner can let time pass. Without faults, only the order of the lines matters. */
    public boolean letsTimePass() {
        return !faults.isEmpty();
    }

    Cast cast() {
        List<Key> keys = programs.stream().flatMap(Program::keys).distinct().toList();
        return new Cast(programs.stream().map(Program::client).toList(), Map.of(), keys, resources);
    }
}
