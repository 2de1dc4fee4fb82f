package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Passes a leader's AppendEntries requests to Ratis, and makes late or duplicate requests safe. This class is
 * thread-safe.
 */
final class AppendEntriesHandler {
    private final RaftServer server;
    private final FollowerWriteLock lock;

    AppendEntriesHandler(RaftServer server, FollowerWriteLock lock) {
        this.server = server;
        this.lock = lock;
    }

    /** Appends the entries. The future completes on another thread when they are on disk. */
    CompletableFuture<AppendEntriesReplyProto> append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        CompletableFuture<AppendEntriesReplyProto> reply = request.getEntriesCount() == 0
                ? server.appendEntriesAsync(withSafeCommitIndex(request))
                : lock.run(
                        division,
                        request.getServerRequest(),
                        request.getLeaderTerm(),
                        () -> appendWhatIsNew(division.getRaftLog(), withSafeCommitIndex(request)));
        return reply.thenApply(
                given -> unlessDeposed(given, request, division.getInfo().getCurrentTerm()));
    }

    /**
     * Caps the commit index of a request without a previous entry at the last entry that the request contains. Such a
     * request proves nothing about other entries, but Ratis would commit one more. On a node that was briefly leader
     * itself, that would commit its own conflicting first entry, and nothing could ever be appended after it.
     */
    static AppendEntriesRequestProto withSafeCommitIndex(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        int count = request.getEntriesCount();
        long last = count == 0
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntries(count - 1).getIndex();
        return request.toBuilder()
                .setLeaderCommit(Math.min(request.getLeaderCommit(), last))
                .build();
    }

    /**
     * Passes Ratis only the entries that its log lacks, or a heartbeat if there are none. Ratis forgets every
     * configuration change from a request's first index on, even if its log keeps the later entries.
     */
    private CompletableFuture<AppendEntriesReplyProto> appendWhatIsNew(RaftLog log, AppendEntriesRequestProto request)
            throws IOException {
        AppendEntriesRequestProto rest = withoutKnownEntries(log, request);
        if (rest.getEntriesCount() == 0) {
            return server.appendEntriesAsync(rest)
                    .thenApply(reply ->
                            asReplyToEntries(reply, rest.getPreviousLog().getIndex()));
        }
        boolean truncates = rest.getEntries(0).getIndex() < log.getNextIndex();
        return truncates ? truncateAndAppend(rest) : server.appendEntriesAsync(rest);
    }

    private static AppendEntriesRequestProto withoutKnownEntries(RaftLog log, AppendEntriesRequestProto request) {
        List<LogEntryProto> entries = request.getEntriesList();
        int known = 0;
        while (known < entries.size() && log.contains(TermIndex.valueOf(entries.get(known)))) {
            known++;
        }
        return known == 0
                ? request
                : request.toBuilder()
                        .setPreviousLog(
                                TermIndex.valueOf(entries.get(known - 1)).toProto())
                        .clearEntries()
                        .addAllEntries(entries.subList(known, entries.size()))
                        .build();
    }

    /**
     * Handles a request that conflicts with this node's log. It passes Ratis the first entry on its own to truncate the
     * log, and then the whole request. Ratis adopts a request's configuration changes before it truncates its log, and
     * the truncation would discard them again. The first request commits nothing, because Ratis would then reject the
     * second request, which repeats the entry.
     */
    private CompletableFuture<AppendEntriesReplyProto> truncateAndAppend(AppendEntriesRequestProto request)
            throws IOException {
        CompletableFuture<AppendEntriesReplyProto> truncated = server.appendEntriesAsync(request.toBuilder()
                .clearEntries()
                .addEntries(request.getEntries(0))
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build());
        return truncated.thenCombine(server.appendEntriesAsync(request), (_, reply) -> reply);
    }

    /**
     * Converts a heartbeat reply into an append reply for {@code lastIndex}. A heartbeat reply reports the end of this
     * node's log, which may contain entries that the leader does not have.
     */
    private static AppendEntriesReplyProto asReplyToEntries(AppendEntriesReplyProto reply, long lastIndex) {
        AppendEntriesReplyProto.Builder toEntries = reply.toBuilder().setIsHearbeat(false);
        if (reply.getResult() == AppendResult.SUCCESS) {
            toEntries.setMatchIndex(lastIndex).setNextIndex(lastIndex + 1);
        }
        return toEntries.build();
    }

    /**
     * Replaces the acknowledgement with a rejection that carries the new term, if the term advanced while the entries
     * were being written.
     */
    private static AppendEntriesReplyProto unlessDeposed(
            AppendEntriesReplyProto reply, AppendEntriesRequestProto request, long currentTerm) {
        if (reply.getResult() != AppendResult.SUCCESS || currentTerm <= request.getLeaderTerm()) {
            return reply;
        }
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .setResult(AppendResult.NOT_LEADER)
                .setTerm(currentTerm)
                .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                .build();
    }
}
