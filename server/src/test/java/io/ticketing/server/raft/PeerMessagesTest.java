package io.ticketing.server.raft;

import static io.ticketing.server.raft.PeerMessages.entry;
import static io.ticketing.server.raft.RatisProbe.awaitThreadIn;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.raft.RealNode.Sent;
import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.replica.GrantTimes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends late, repeated and overlapping messages to a real node, in orders that each test forces. Every test starts with
 * a follower in term 1 that has the entries 0 and 1. {@link RaftInvariantsTest} tries random orders.
 */
@Tag("slow")
class PeerMessagesTest {
    /** Ratis' hook between the append of a request's entries and their flush. */
    private static final String AFTER_APPEND = "RaftServerImpl.appendEntries.logComplete";

    /** Ratis' hook at the start of the thread that writes the log to the disk. */
    private static final String DISK_THREAD = "SegmentedRaftLogWorker.runWorker";

    private static final TermIndex FIRST = TermIndex.valueOf(1, 0);
    private static final TermIndex LAST = TermIndex.valueOf(1, 1);
    private static final TermIndex SNAPSHOT = TermIndex.valueOf(1, 20);
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Completing this future releases everything that a test has blocked. */
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    private RealNode node;
    private PeerMessages messages;

    @BeforeEach
    void startAFollower(@TempDir Path directory) throws IOException {
        node = new RealNode(directory);
        messages = node.messages;
        acknowledge(append(1, TermIndex.INITIAL_VALUE, messages.members(1, 0), entry(1, 1)));
    }

    @AfterEach
    void stopIt() throws IOException {
        release();
        CodeInjectionForTesting.remove(AFTER_APPEND);
        CodeInjectionForTesting.remove(DISK_THREAD);
        List<String> failures = List.copyOf(node.failures);
        node.close();
        assertThat(failures).isEmpty();
    }

    @Test
    void anEntryIsNotAppendedAfterAVoteForACandidateThatLacksIt() throws IOException {
        Sent delayed = delayWhileTheNodeStepsDown(append(2, LAST, entry(2, 2)));

        boolean hasVoted = isGranted(node.ask(messages.vote(3, 3, LAST)));
        release();
        boolean hasAcknowledged = isAcknowledged(delayed.reply());

        assertThat(hasVoted && hasAcknowledged).as("voted and acknowledged").isFalse();
        assertThat(node.lastEntry()).isEqualTo(hasVoted ? LAST : TermIndex.valueOf(2, 2));
    }

    @Test
    void aLateEntryOfADeposedLeaderDoesNotReplaceThatOfItsSuccessor() throws IOException {
        Sent delayed = delayWhileTheNodeStepsDown(append(2, LAST, entry(2, 2)));

        acknowledge(append(3, LAST, entry(3, 2)));
        release();
        var _ = delayed.reply();

        assertThat(node.lastEntry()).isEqualTo(TermIndex.valueOf(3, 2));
    }

    @Test
    void votesAndElectionsWaitForAnAppendThatHasPassedItsCheck() throws IOException {
        CompletableFuture<Boolean> isAppending = new CompletableFuture<>();
        CodeInjectionForTesting.put(AFTER_APPEND, (_, _, _) -> isAppending.complete(true) && released.join());
        Sent append = node.send(append(1, LAST, entry(1, 2)));
        await().until(isAppending::isDone);
        assertThat(node.lastEntry()).as("appended on the thread that checked").isEqualTo(TermIndex.valueOf(1, 2));

        Sent vote = node.send(messages.vote(2, 2, LAST));
        Sent election = node.send(messages.handOver(1, LAST));
        awaitThreadIn("requestVote", Thread.State.BLOCKED);
        awaitThreadIn("startLeaderElection", Thread.State.BLOCKED);
        release();

        assertThat(isGranted(vote.reply())).isFalse();
        var _ = append.reply();
        var _ = election.reply();
    }

    @Test
    void aSlowDiskDelaysNoVoteAndTheDeposedLeaderGetsNoAcknowledgement() throws IOException {
        Sent slow = sendToAStalledDisk(append(1, LAST, entry(1, 2)));

        assertThat(isGranted(node.ask(messages.vote(2, 2, TermIndex.valueOf(1, 2)))))
                .isTrue();
        release();

        AppendEntriesReplyProto reply = slow.reply().getAppendEntriesReply();
        assertThat(reply.getResult()).isEqualTo(AppendResult.NOT_LEADER);
        assertThat(reply.getTerm()).isEqualTo(2);
    }

    /** Until the truncation is written, Ratis reports the replaced entry's index as flushed. */
    @Test
    void whileATruncationIsNotOnTheDiskARepeatedRequestIsRefusedAndNoVoteIsAskedFor() throws IOException {
        RaftNettyServerRequestProto replacing = append(2, FIRST, entry(2, 1));
        Sent first = sendToAStalledDisk(replacing);

        assertThat(node.ask(replacing).getExceptionReply().getException().toStringUtf8())
                .contains("still writing");

        var _ = node.ask(messages.handOver(2, TermIndex.valueOf(2, 1)));
        awaitThreadIn("awaitDisk", Thread.State.TIMED_WAITING);
        assertThat(node.peers.receivedRequests()).isEmpty();
        release();
        var _ = first.reply();
    }

    @Test
    void entriesThatArriveTwiceAtOnceAreAcknowledgedTwiceAndLeaveTheElectionTimerRunning() throws IOException {
        for (long index = 2; index < 50; index++) {
            RaftNettyServerRequestProto request = append(1, TermIndex.valueOf(1, index - 1), entry(1, index));
            for (Sent copy : List.of(node.send(request), node.send(request))) {
                RaftNettyServerReplyProto reply = copy.reply();
                assertThat(isAcknowledged(reply)).as("%s", reply).isTrue();
                assertThat(reply.getAppendEntriesReply().getNextIndex()).isEqualTo(index + 1);
            }
        }

        assertThat(node.unfinishedRequests()).isZero();
    }

    @Test
    void aLateCopyOfEarlierEntriesNeitherUndoesAChangeOfMembersNorAcknowledgesIt() throws IOException {
        RaftNettyServerRequestProto earlier = append(1, LAST, entry(1, 2));
        LogEntryProto change = messages.members(1, 3);
        acknowledge(earlier);
        acknowledge(append(1, TermIndex.valueOf(1, 2), change));

        assertThat(acknowledge(earlier).getNextIndex()).isEqualTo(3);
        assertMembersAre(change);
    }

    @Test
    void aChangeOfMembersCountsThoughItArrivesWithATruncation() throws IOException {
        LogEntryProto change = messages.members(2, 2);

        acknowledge(append(2, FIRST, entry(2, 1), change));

        assertMembersAre(change);
    }

    @Test
    void aPartOfASnapshotThatArrivesTwiceIsRefusedAndLeavesTheElectionTimerRunning() throws IOException {
        List<RaftNettyServerRequestProto> parts = snapshot("first");
        install(parts.subList(0, 2));

        assertThat(node.ask(parts.get(1)).hasExceptionReply()).isTrue();
        assertThat(node.unfinishedRequests()).isZero();

        install(snapshot("second"));
        assertThat(node.ask(parts.get(2)).hasExceptionReply()).isTrue();
        acknowledge(append(1, SNAPSHOT, entry(1, 21)));
        assertThat(node.unfinishedRequests()).isZero();
    }

    @Test
    void aLatePartOfASnapshotDoesNotBringEarlierMembersBack() throws IOException {
        RaftNettyServerRequestProto late = snapshot("first").getFirst();
        LogEntryProto change = messages.members(1, 21);
        install(snapshot("second"));
        acknowledge(append(1, SNAPSHOT, change));

        assertThat(node.ask(late).getInstallSnapshotReply().getResult())
                .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        assertMembersAre(change);
    }

    @Test
    void aSnapshotOfADeposedLeaderDoesNotChangeTheMembers() throws IOException {
        LogEntryProto change = messages.members(2, 2);
        acknowledge(append(2, LAST, change));

        assertThat(node.ask(snapshot("late").getFirst())
                        .getInstallSnapshotReply()
                        .getResult())
                .isEqualTo(InstallSnapshotResult.NOT_LEADER);
        assertMembersAre(change);
    }

    @Test
    void aLeaderWhoseSnapshotIsNotAnsweredFollowsItsSuccessorWithoutWaitingForThat() throws IOException {
        install(snapshot("first"));
        acknowledge(append(1, SNAPSHOT, entry(1, 21)));
        node.peers.answer(this::asEmptyFollowerThatStallsOnASnapshot);
        var _ = node.ask(messages.handOver(1, TermIndex.valueOf(1, 21)));
        await().until(() -> node.peers.receivedRequests().stream()
                .anyMatch(RaftNettyServerRequestProto::hasInstallSnapshotRequest));
        Thread appender = awaitThreadIn("installSnapshot", Thread.State.RUNNABLE);

        acknowledge(append(3, TermIndex.valueOf(1, 21), entry(3, 22)));

        await("the appender's end, before its request times out")
                .atMost(30, TimeUnit.SECONDS)
                .until(() -> !appender.isAlive());
        assertThat(node.lastEntry()).isEqualTo(TermIndex.valueOf(3, 22));
        assertThat(node.peers.receivedRequests())
                .as("the old leader sends nothing in its successor's term")
                .noneMatch(request -> request.getInstallSnapshotRequest().getLeaderTerm() == 3);
    }

    @Test
    void aVoteCarriesTheAgesOfGrants() throws IOException {
        long nowNanos = System.nanoTime();
        node.replica().mergeGrantTimes(GrantTimes.upTo(7, nowNanos - HOUR_NANOS), nowNanos);

        RaftNettyServerReplyProto vote = node.ask(messages.vote(2, 2, LAST));

        assertThat(isGranted(vote)).isTrue();
        assertToken7IsAnHourOld(NodeFrames.attachmentOf(vote));
    }

    @Test
    void theWinnerOfAnElectionKnowsTheAgesOfGrantsThatItsVotersKnow() throws IOException {
        byte[] ages = GrantTimes.upTo(7, 0).toAges(HOUR_NANOS);
        node.peers.answer(request -> request.hasRequestVoteRequest()
                ? completedFuture(NodeFrames.withAttachment(FakePeers.vote(request, true), ages))
                : released.thenApply(_ -> RaftNettyServerReplyProto.getDefaultInstance()));

        var _ = node.ask(messages.handOver(1, LAST));
        await().until(() -> node.status().role() == Role.LEADER);

        assertToken7IsAnHourOld(node.replica().grantTimes().toAges(System.nanoTime()));
    }

    private static void assertToken7IsAnHourOld(byte[] ages) {
        ByteBuffer oldest = ByteBuffer.wrap(ages);
        assertThat(oldest.getLong()).as("token").isEqualTo(7);
        assertThat(oldest.getLong()).as("age").isBetween(HOUR_NANOS, 2 * HOUR_NANOS);
    }

    private CompletableFuture<RaftNettyServerReplyProto> asEmptyFollowerThatStallsOnASnapshot(
            RaftNettyServerRequestProto request) {
        if (request.hasRequestVoteRequest()) {
            return completedFuture(FakePeers.vote(request, true));
        }
        var reply = RaftNettyServerReplyProto.newBuilder();
        reply.getAppendEntriesReplyBuilder().setResult(AppendResult.INCONSISTENCY);
        return request.hasAppendEntriesRequest()
                ? completedFuture(reply.build())
                : released.thenApply(_ -> RaftNettyServerReplyProto.getDefaultInstance());
    }

    /**
     * Delays an append between Ratis' term check and the append itself. A candidate that hears from a leader waits
     * there for its election to end, and this method keeps the election's thread from ending.
     */
    private Sent delayWhileTheNodeStepsDown(RaftNettyServerRequestProto append) throws IOException {
        node.peers.answer(request -> released.thenApply(_ -> FakePeers.vote(request, false)));
        var _ = node.ask(messages.handOver(1, LAST));
        await().until(() -> node.peers.receivedRequests().size() >= RealNode.MEMBERS - 1);
        holdUntilReleased(node.probe().electionMonitor());
        Sent sent = node.send(append);
        await().until(() -> node.status().role() == Role.FOLLOWER);
        return sent;
    }

    private void holdUntilReleased(Object monitor) {
        CompletableFuture<Boolean> isHeld = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            synchronized (monitor) {
                isHeld.complete(true);
                released.join();
            }
        });
        isHeld.join();
    }

    private Sent sendToAStalledDisk(RaftNettyServerRequestProto append) throws IOException {
        CodeInjectionForTesting.put(DISK_THREAD, (_, _, _) -> released.join());
        node.restart();
        Sent sent = node.send(append);
        TermIndex last = TermIndex.valueOf(
                append.getAppendEntriesRequest().getEntriesList().getLast());
        await().pollInSameThread().until(() -> node.lastEntry().equals(last));
        return sent;
    }

    private void release() {
        released.complete(true);
    }

    /**
     * Builds an AppendEntries request from the term's leader. That leader's node number equals the term, and it has
     * committed nothing.
     */
    private RaftNettyServerRequestProto append(int term, TermIndex previous, LogEntryProto... entries) {
        return messages.append(term, term, previous, -1, List.of(entries));
    }

    private List<RaftNettyServerRequestProto> snapshot(String transfer) throws IOException {
        return messages.snapshot(1, 1, transfer, SNAPSHOT, messages.members(1, 0));
    }

    private void install(List<RaftNettyServerRequestProto> parts) throws IOException {
        for (RaftNettyServerRequestProto part : parts) {
            RaftNettyServerReplyProto reply = node.ask(part);
            assertThat(reply.getInstallSnapshotReply().getServerReply().getSuccess())
                    .as("%s", reply)
                    .isTrue();
        }
    }

    private AppendEntriesReplyProto acknowledge(RaftNettyServerRequestProto append) throws IOException {
        RaftNettyServerReplyProto reply = node.ask(append);
        assertThat(isAcknowledged(reply)).as("%s", reply).isTrue();
        return reply.getAppendEntriesReply();
    }

    private void assertMembersAre(LogEntryProto change) throws IOException {
        assertThat(node.membersLabel()).isEqualTo(PeerMessages.labelOf(change.getConfigurationEntry()));
    }

    private static boolean isAcknowledged(RaftNettyServerReplyProto reply) {
        return reply.hasAppendEntriesReply() && reply.getAppendEntriesReply().getResult() == AppendResult.SUCCESS;
    }

    private static boolean isGranted(RaftNettyServerReplyProto reply) {
        return reply.getRequestVoteReply().getServerReply().getSuccess();
    }
}
