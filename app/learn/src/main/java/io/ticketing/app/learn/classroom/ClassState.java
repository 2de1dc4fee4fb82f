package io.ticketing.app.learn.classroom;

import java.util.List;
import java.util.Optional;

/**
 * What the learners of a class are doing at one instant, as the server has reported it.
 *
 * @param waiters the names of the waiting learners, in queue order
 * @param idle the names of the learners who neither hold the key nor wait for it, in the order in which they joined
 */
public record ClassState(Optional<Holder> holder, List<String> waiters, List<String> idle) {
    public static final ClassState EMPTY = new ClassState(Optional.empty(), List.of(), List.of());

    /**
     * The learner who holds the key.
     *
     * @param leftSeconds the remaining lease, rounded up; 0 if it has ended but the server has not removed the holder
     */
    public record Holder(String name, long fencingToken, long leaseSeconds, long leftSeconds) {}
}
