package io.ticketing.server.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Generates a random but valid Raft history for four of five members, and the messages that they send to the fifth.
 * They form a majority, so they elect and commit regardless of the fifth member's replies.
 */
final class RaftHistoryGenerator {
    private final Random random;
    private final PeerMessages messages;

    /** The log of each term's leader. A term in which no candidate won has no entry. */
    private final NavigableMap<Long, List<LogEntryProto>> logs = new TreeMap<>();

    private long highestTerm = 1;
    private int commitIndex = -1;

    RaftHistoryGenerator(Random random, PeerMessages messages) {
        this.random = random;
        this.messages = messages;
        logs.put(1L, new ArrayList<>(List.of(messages.members(1, 0))));
    }

    /**
     * Generates the next messages for the fifth member.
     *
     * @param nodeLast the last entry in the fifth member's log, which a real leader would discover
     */
    List<RaftNettyServerRequestProto> nextMessages(TermIndex nodeLast) {
        int choice = random.nextInt(20);
        if (choice < 14) {
            return List.of(replicate(nodeLast));
        }
        if (choice < 15) {
            return List.of(messages.handOver(leaderOf(logs.lastKey()), lastOf(latestLog())));
        }
        RaftNettyServerRequestProto lastOfOldLeader = replicate(nodeLast);
        highestTerm++;
        List<LogEntryProto> candidateLog = new ArrayList<>(
                latestLog().subList(0, Math.max(commitIndex + 1, latestLog().size() - random.nextInt(5))));
        var vote = messages.vote(leaderOf(highestTerm), highestTerm, lastOf(candidateLog));
        var rival = messages.vote(leaderOf(highestTerm + 1), highestTerm, lastOf(latestLog()));
        if (choice < 17) {
            elect(candidateLog);
            return List.of(lastOfOldLeader, vote, rival, replicate(nodeLast));
        }
        // Elect the next leader right away, because a member that has seen this term rejects the old leader.
        highestTerm++;
        elect(new ArrayList<>(latestLog()));
        return List.of(lastOfOldLeader, vote, rival);
    }

    /** Elects a final leader, and returns the request that sends and commits everything that the fifth member lacks. */
    RaftNettyServerRequestProto settle(long nodeTerm, TermIndex nodeLast) {
        highestTerm = Math.max(highestTerm, nodeTerm) + 1;
        elect(new ArrayList<>(latestLog()));
        latestLog().add(PeerMessages.entry(highestTerm, latestLog().size()));
        commitIndex = latestLog().size() - 1;
        return append(sharedLength(nodeLast), latestLog().size());
    }

    private void elect(List<LogEntryProto> log) {
        log.add(messages.members(highestTerm, log.size()));
        logs.put(highestTerm, log);
    }

    private RaftNettyServerRequestProto replicate(TermIndex nodeLast) {
        List<LogEntryProto> log = latestLog();
        long term = logs.lastKey();
        if (random.nextInt(4) == 0) {
            commitIndex = log.size() - 1;
        }
        for (int more = random.nextInt(3); more > 0; more--) {
            log.add(random.nextInt(8) == 0 ? messages.members(term, log.size()) : PeerMessages.entry(term, log.size()));
        }
        int from = Math.clamp(sharedLength(nodeLast) + (long) random.nextInt(-1, 2) * random.nextInt(3), 0, log.size());
        return append(from, random.nextInt(4) == 0 ? random.nextInt(from, log.size() + 1) : log.size());
    }

    private RaftNettyServerRequestProto append(int from, int to) {
        long term = logs.lastKey();
        List<LogEntryProto> log = latestLog();
        return messages.append(leaderOf(term), term, lastOf(log.subList(0, from)), commitIndex, log.subList(from, to));
    }

    private int sharedLength(TermIndex nodeLast) {
        List<LogEntryProto> other = logEndingAt(nodeLast);
        int length = Math.min(other.size(), latestLog().size());
        while (length > 0 && !other.get(length - 1).equals(latestLog().get(length - 1))) {
            length--;
        }
        return length;
    }

    /**
     * Returns the log that ends with this entry. By Raft's Log Matching property, the last entry determines the whole
     * log.
     */
    List<LogEntryProto> logEndingAt(TermIndex last) {
        return last.getIndex() < 0 ? List.of() : logOf(last.getTerm()).subList(0, (int) last.getIndex() + 1);
    }

    List<LogEntryProto> committed() {
        return latestLog().subList(0, commitIndex + 1);
    }

    /**
     * Returns whether the leader of any term in {@code (afterTerm, upToTerm]} lacks this entry, and so may have removed
     * it.
     */
    boolean isDroppedBetween(long afterTerm, long upToTerm, LogEntryProto entry) {
        return logs.subMap(afterTerm, false, upToTerm, true).values().stream().anyMatch(log -> !has(log, entry));
    }

    static boolean has(List<LogEntryProto> log, LogEntryProto entry) {
        return entry.getIndex() < log.size() && log.get((int) entry.getIndex()).equals(entry);
    }

    private List<LogEntryProto> logOf(long term) {
        return logs.getOrDefault(term, List.of());
    }

    private List<LogEntryProto> latestLog() {
        return logOf(logs.lastKey());
    }

    private static TermIndex lastOf(List<LogEntryProto> log) {
        return log.isEmpty() ? TermIndex.INITIAL_VALUE : TermIndex.valueOf(log.getLast());
    }

    private static int leaderOf(long term) {
        return 1 + (int) (term % (RealNode.MEMBERS - 1));
    }
}
