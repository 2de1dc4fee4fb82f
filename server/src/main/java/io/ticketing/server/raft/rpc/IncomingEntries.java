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

/** Hands a leader's entries and heartbeats to Ratis, also those that arrive late or twice. Thread-safe. */
final class IncomingEntries {
    private final RaftServer server;
    private final FollowerWrites writes;

    IncomingEntries(RaftServer server, FollowerWrites writes) {
        this.server = server;
        this.writes = writes;
    }

    /** Completes on another thread when the entries are on the disk. */
    CompletableFuture<AppendEntriesReplyProto> append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        CompletableFuture<AppendEntriesReplyProto> reply = request.getEntriesCount() == 0
                ? server.appendEntriesAsync(vouchedFor(request))
                : writes.run(
                        division,
                        request.getServerRequest(),
                        request.getLeaderTerm(),
                        () -> appendWhatIsNew(division.getRaftLog(), vouchedFor(request)));
        return reply.thenApply(
                given -> unlessDeposed(given, request, division.getInfo().getCurrentTerm()));
    }

    /**
     * A request that names no entry before its own says nothing of any others. Ratis takes one more for committed: the first of a
     * node that was elected as well, and lost to another, would stay for ever, and nothing could follow it.
     */
    static AppendEntriesRequestProto vouchedFor(AppendEntriesRequestProto request) {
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
     * Ratis forgets every change of members from a request's first index on, even if its log keeps the later entries. So it gets only
     * the entries that its log lacks, or a heartbeat if there are none.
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
     * Ratis adopts a request's changes of members before it truncates its log, and the truncation discards them again. So the first
     * entry goes ahead to cause the truncation. It commits nothing, because Ratis would then refuse the request that repeats it.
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

    /** The reply to a heartbeat names the end of this node's log, which may hold entries that the leader does not have. */
    private static AppendEntriesReplyProto asReplyToEntries(AppendEntriesReplyProto reply, long lastIndex) {
        AppendEntriesReplyProto.Builder toEntries = reply.toBuilder().setIsHearbeat(false);
        if (reply.getResult() == AppendResult.SUCCESS) {
            toEntries.setMatchIndex(lastIndex).setNextIndex(lastIndex + 1);
        }
        return toEntries.build();
    }

    /** If the term has moved on while the entries were written, the leader gets the new term instead of an acknowledgement. */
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
