package io.ticketing.app.scenario;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.Set;

/**
 * A story on a lock table.
 *
 * @param source the file, for messages
 * @param rows of the matrix that it shows; each is expected by one of its steps at least
 * @param explanation may be empty
 * @param summary what to remember, said at its end; may be empty
 * @param cluster whether expiry is committed by a leader, rather than found by the next request or the sweep
 * @param limits of the table
 * @param ownLimits whether the file sets limits
 * @param actors in order; each has a connection and an owner of its own
 * @param steps with its repeats written out; none where they are made up as it goes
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
        List<String> actors,
        List<Step> steps) {
    /** The most steps, with every repeat counted. */
    public static final int MOST_STEPS = 1_000;

    /** The longest time that may go by in one scenario: a day. */
    public static final long MOST_SECONDS = 86_400;

    /** One without steps: somebody makes them up as it goes. Its queues are small, so that a full one can be seen. */
    public static Scenario open() {
        LockLimits usual = LockLimits.DEFAULT;
        LockLimits small = new LockLimits(2, 8, 8, usual.connections(), usual.pipelinedPerConnection());
        return new Scenario(
                "", "", Set.of(), "", "", false, small, true, List.of("ada", "ben", "cem", "dee"), List.of());
    }

    /** Whether its steps are made up as it goes, so that nothing is expected of them. */
    public boolean isOpen() {
        return steps.isEmpty();
    }

    /** The owner that an actor asks as when its step names none. */
    public long ownerOf(String actor) {
        return 1_001L + actors.indexOf(actor);
    }

    /** The name of the file alone, without its ending. */
    public String name() {
        String file = source.substring(source.lastIndexOf('/') + 1);
        return file.replaceFirst("(?i)\\.ya?ml$", "");
    }

    /** Where a step stands. */
    public String place(Step step) {
        return source + ":" + step.note().line();
    }
}
