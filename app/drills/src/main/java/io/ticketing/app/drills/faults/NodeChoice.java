package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.state.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Says which node a fault hits. */
public sealed interface NodeChoice {
    NodeChoice LEADER = new Leader();
    NodeChoice FOLLOWER = new Follower();

    /** The node that leads when the fault begins. */
    record Leader() implements NodeChoice {}

    /** A node that does not lead and has no fault. */
    record Follower() implements NodeChoice {}

    /** The node at this slot, whatever its role is. */
    record Slot(int slot) implements NodeChoice {}

    /** Parses {@code leader}, {@code follower}, or the number or name of one of this many nodes. */
    static Optional<NodeChoice> parse(String text, int nodes) {
        return switch (text) {
            case "leader" -> Optional.of(LEADER);
            case "follower" -> Optional.of(FOLLOWER);
            default ->
                IntStream.range(0, nodes)
                        .filter(slot -> Integer.toString(slot).equals(text)
                                || NodeState.nameOf(slot).equals(text))
                        .<NodeChoice>mapToObj(Slot::new)
                        .findFirst();
        };
    }

    /** Returns the text that {@link #parse} reads. */
    default String text() {
        return switch (this) {
            case Leader _ -> "leader";
            case Follower _ -> "follower";
            case Slot given -> Integer.toString(given.slot());
        };
    }

    /** Returns the slots that fit this choice now. */
    default List<Integer> among(OptionalInt leader, List<Integer> followers) {
        return switch (this) {
            case Leader _ -> leader.stream().boxed().toList();
            case Follower _ -> followers;
            case Slot given -> List.of(given.slot());
        };
    }
}
