package io.ticketing.app.learn.lessons;

import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A scripted sequence of requests to a lock table, with their expected outcomes.
 *
 * @param source the file name, for messages
 * @param rows the rules of the specification, such as A1, that the scenario demonstrates; at least one step expects
 *     each of them
 * @param explanation the introduction; may be empty
 * @param summary the lesson shown at the end; may be empty
 * @param cluster whether leases expire as in a cluster, at their deadline, instead of at the next request or periodic
 *     sweep
 * @param limits the limits of the lock table
 * @param ownLimits whether the file sets limits
 * @param nodes the number of nodes, which is 1 for a single server
 * @param steps the steps with repeats expanded; empty if the user adds steps interactively
 */
public record Scenario(
        String source,
        String title,
        Set<MatrixRow> rows,
        String explanation,
        String summary,
        boolean cluster,
        LockLimits limits,
        boolean ownLimits,
        int nodes,
        Cast cast,
        List<Step> steps) {
    /** The maximum number of steps after repeats are expanded. */
    public static final int MAX_STEPS = 1_000;

    /** The maximum simulated time of a scenario, which is one day. */
    public static final long MAX_SECONDS = 86_400;

    /**
     * Returns a scenario without steps, to which the user adds steps interactively. Its queues are short, so that the
     * user can see one fill up.
     */
    public static Scenario open() {
        LockLimits usual = LockLimits.DEFAULT;
        LockLimits small = new LockLimits(2, 8, 8, usual.connections(), usual.pipelinedPerConnection());
        Cast cast = new Cast(
                List.of("ada", "ben", "cem", "dee"), Map.of(), List.of(Key.of(ExampleNames.of("printer"))), List.of());
        return new Scenario("", "", Set.of(), "", "", false, small, true, 1, cast, List.of());
    }

    /** Returns whether the steps are added interactively, in which case they have no expectations. */
    public boolean isOpen() {
        return steps.isEmpty();
    }

    public int waitersPerKey() {
        return limits.waitersPerKey();
    }

    /** Returns the names of the clients in order. Each has its own connection and owner id. */
    public List<String> actors() {
        return cast.clients();
    }

    /** Returns the owner id that this step sends. */
    public long ownerOf(Step.Acquire step) {
        return step.owner().orElse(cast.ownerOf(step.actor()));
    }

    /** Returns the file name without its directory and extension. */
    public String name() {
        return nameOf(source);
    }

    public static String nameOf(String source) {
        String file = source.substring(source.lastIndexOf('/') + 1);
        return file.replaceFirst("(?i)\\.ya?ml$", "");
    }

    /** Returns the step's location as {@code file:line}. */
    public String locationOf(Step step) {
        return source + ":" + step.note().line();
    }
}
