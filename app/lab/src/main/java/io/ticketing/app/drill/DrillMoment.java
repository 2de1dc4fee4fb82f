package io.ticketing.app.drill;

import java.util.List;
import java.util.OptionalLong;

/**
 * How far a drill is, for those who watch it. Immutable. Instants are in milliseconds since the load began.
 *
 * @param nowMillis this instant
 * @param grants since the load began
 * @param faultMillis when the fault began, if it has
 * @param undoneMillis when it was undone, if it was
 * @param newLeaderMillis when another node first said that it leads, if one has since the fault
 * @param nodes as they were heard of last, by slot
 */
public record DrillMoment(
        DrillPhase phase,
        long nowMillis,
        long grants,
        OptionalLong faultMillis,
        OptionalLong undoneMillis,
        OptionalLong newLeaderMillis,
        List<NodePart> nodes) {
    /** Copies the list. */
    public DrillMoment {
        nodes = List.copyOf(nodes);
    }

    /** Before any load. */
    public static DrillMoment before(DrillPhase phase) {
        return new DrillMoment(
                phase, 0, 0, OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty(), List.of());
    }
}
