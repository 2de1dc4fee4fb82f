package io.ticketing.server.raft;

import io.ticketing.observer.WarningLevels;
import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The health of a node. Immutable.
 *
 * @param members the number of members that this node knows of
 * @param unconfigured the slots of members that are missing from this node's settings
 * @param voters the number of voting members that answered the last poll, including this node
 * @param nonVoterReason why this node may not vote, or empty if it may
 * @param behindNanos the time since this node last had all committed entries, or {@link Long#MAX_VALUE} if it never had
 */
public record NodeHealth(
        RaftStatus status,
        int members,
        List<Integer> unconfigured,
        int voters,
        Optional<String> nonVoterReason,
        long behindNanos,
        DiskState disk) {
    private static final long UNUSABLE_FLUSH_MILLIS = 1_000;

    /** Returns the current problems. A node counts as unreachable or behind after {@code silenceMillis}. */
    List<HealthProblem> problems(long silenceMillis) {
        List<HealthProblem> found = new ArrayList<>();
        nonVoterReason.ifPresentOrElse(
                why -> found.add(new HealthProblem("this node's vote", true, why)),
                () -> addMemberProblems(silenceMillis, found));
        status.followers().forEach(follower -> addFollowerProblems(follower, silenceMillis, found));
        found.addAll(diskProblems());
        return found;
    }

    private void addMemberProblems(long silenceMillis, List<HealthProblem> found) {
        if (status.role() != Role.LEADER && TimeUnit.NANOSECONDS.toMillis(behindNanos) > silenceMillis) {
            found.add(new HealthProblem(
                    "following the leader",
                    true,
                    "This node is not up to date with any leader. If this persists, see \"ticketing members list\"."));
        }
        if (voters < members) {
            found.add(new HealthProblem(
                    "the voters",
                    false,
                    voters + " of " + members + " members are reachable and can vote; " + RaftPeers.majorityOf(members)
                            + " are needed. See \"ticketing members list\"."));
        }
        if (!unconfigured.isEmpty()) {
            found.add(new HealthProblem(
                    "this node's peers",
                    false,
                    "The members at slots " + unconfigured
                            + " are not among this node's --peers. Restart this node with all five addresses."));
        }
        if (members < 3) {
            found.add(new HealthProblem(
                    "the number of members",
                    false,
                    "With fewer than 3 members the cluster cannot survive the loss of a node. See \"ticketing"
                            + " members add\"."));
        }
    }

    private void addFollowerProblems(Follower follower, long silenceMillis, List<HealthProblem> found) {
        String who = "follower at slot " + follower.slot();
        long lag = status.commitIndex() - follower.matchIndex();
        if (follower.sinceContactMillis() > silenceMillis) {
            found.add(new HealthProblem(
                    "the " + who,
                    false,
                    "The " + who + " has not answered for " + follower.sinceContactMillis() / 1_000
                            + " s. Check that it is running and reachable."));
        } else if (lag > WarningLevels.BEHIND_ENTRIES) {
            found.add(new HealthProblem(
                    "the " + who,
                    false,
                    "The " + who + " is " + lag
                            + " entries behind. If this persists, check its disk and its log output."));
        }
    }

    List<HealthProblem> diskProblems() {
        List<HealthProblem> found = new ArrayList<>();
        long flushMillis = TimeUnit.NANOSECONDS.toMillis(disk.flushNanos());
        disk.failure()
                .ifPresent(why -> found.add(new HealthProblem(
                        "writing to the disk",
                        true,
                        "This server cannot write to its disk: " + why
                                + ". Check for free disk space and file descriptors.")));
        if (disk.isSlow()) {
            found.add(new HealthProblem(
                    "the disk's speed",
                    flushMillis >= UNUSABLE_FLUSH_MILLIS,
                    "This server's disk takes " + flushMillis + " ms to flush. Check what else is using the disk."));
        }
        if (disk.freeBytes() < WarningLevels.DISK_ALMOST_FULL_BYTES) {
            found.add(new HealthProblem(
                    "free disk space",
                    false,
                    "This server's disk has " + (disk.freeBytes() >> 20) + " MiB left. Free up disk space."));
        }
        return found;
    }
}
