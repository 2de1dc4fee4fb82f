package io.ticketing.benchmarks.recovery;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A way to lose the majority and to get it back.
 *
 * @param downtime the time from the kill of two nodes to the start of one of them
 */
record OutageKind(Victims victims, Duration downtime) {
    /** The long downtime outlasts the longest election timeout, which is twice the configured one. */
    static final List<OutageKind> ALL = Stream.of(Duration.ofSeconds(5), Duration.ofMillis(500))
            .flatMap(downtime -> Stream.of(Victims.values()).map(victims -> new OutageKind(victims, downtime)))
            .toList();

    /** Which two nodes are killed. Each is given as its distance from the leader's slot. */
    enum Victims {
        FOLLOWER_RETURNS("leader and follower killed, the follower returns", 1, 0),
        LEADER_RETURNS("leader and follower killed, the leader returns", 0, 1),
        BOTH_FOLLOWERS("both followers killed, one returns", 1, 2);

        private final String title;
        private final int returning;
        private final int absent;

        Victims(String title, int returning, int absent) {
            this.title = title;
            this.returning = returning;
            this.absent = absent;
        }
    }

    /**
     * Returns the slot of the node that restores the majority.
     *
     * @param direction 1 or -1, which chooses between the two followers
     */
    int returning(int leader, int direction) {
        return Math.floorMod(leader + direction * victims.returning, Service.SIZE);
    }

    /** Returns the slot of the node that stays away until the cluster grants again. */
    int absent(int leader, int direction) {
        return Math.floorMod(leader + direction * victims.absent, Service.SIZE);
    }

    @Override
    public String toString() {
        return victims.title + " after " + downtime.toMillis() / 1e3 + " s";
    }
}
