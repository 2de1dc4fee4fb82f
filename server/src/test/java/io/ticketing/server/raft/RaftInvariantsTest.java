package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.RealNode.Applied;
import io.ticketing.server.raft.RealNode.Sent;
import io.ticketing.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends a real node the messages of a random Raft history: reordered, duplicated, delayed, lost and concurrent. The
 * seed fixes the random choices but not the thread schedule, so a failure may take a few runs to reproduce.
 */
class RaftInvariantsTest {
    private static final int MAX_DELAYED = 8;

    @Test
    void raftInvariantsHoldForAnyMessageOrder(@TempDir Path directory) {
        Seeds.each(1, random -> play(directory, random, 1, 100));
    }

    @Test
    @Tag("slow")
    void raftInvariantsHoldInLongHistoriesAndAcrossRestarts(@TempDir Path directory) {
        Seeds.each(4, random -> play(directory, random, 3, 400));
    }

    private static void play(Path directory, Random random, int lives, int roundsOfALife) {
        try (RealNode node = new RealNode(Files.createTempDirectory(directory, "node"))) {
            Run run = new Run(node, random);
            for (int round = 1; round <= lives * roundsOfALife; round++) {
                run.round();
                if (round % roundsOfALife == 0 && round < lives * roundsOfALife) {
                    assertThat(node.failures).isEmpty();
                    node.restart();
                    node.failures.clear();
                }
            }
            run.settle();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private record Acknowledged(long term, LogEntryProto entry) {}

    private static final class Run {
        private final RealNode node;
        private final Random random;
        private final RaftHistoryGenerator history;
        private final List<RaftNettyServerRequestProto> delayed = new ArrayList<>();
        private final List<Acknowledged> acknowledged = new ArrayList<>();
        private final Map<Long, RequestVoteRequestProto> votes = new HashMap<>();
        private long term;

        Run(RealNode node, Random random) {
            this.node = node;
            this.random = random;
            this.history = new RaftHistoryGenerator(random, node.messages);
        }

        void round() throws IOException {
            List<RaftNettyServerRequestProto> arriving = throughTheNetwork(history.nextMessages(node.lastEntry()));
            List<Sent> sent = new ArrayList<>();
            for (RaftNettyServerRequestProto request : arriving) {
                sent.add(node.send(request));
            }
            for (int i = 0; i < sent.size(); i++) {
                note(arriving.get(i), sent.get(i).reply());
            }
            checkState();
        }

        private List<RaftNettyServerRequestProto> throughTheNetwork(List<RaftNettyServerRequestProto> fresh) {
            List<RaftNettyServerRequestProto> arriving = new ArrayList<>();
            while (delayed.size() > MAX_DELAYED || (!delayed.isEmpty() && random.nextInt(3) == 0)) {
                arriving.add(delayed.remove(random.nextInt(delayed.size())));
            }
            for (RaftNettyServerRequestProto request : fresh) {
                for (int copies = Seeds.oneOf(random, List.of(0, 1, 1, 1, 2, 2, 3)); copies > 0; copies--) {
                    (random.nextInt(4) == 0 ? delayed : arriving).add(request);
                }
            }
            Collections.shuffle(arriving, random);
            return arriving;
        }

        private void note(RaftNettyServerRequestProto request, RaftNettyServerReplyProto reply) {
            if (reply.hasExceptionReply()) {
                assertThat(reply.getExceptionReply().getException().toStringUtf8())
                        .containsAnyOf("does not follow the leader", "still writing", "has not written");
            } else if (reply.hasAppendEntriesReply()) {
                noteAppend(request.getAppendEntriesRequest(), reply.getAppendEntriesReply());
            } else if (reply.getRequestVoteReply().getServerReply().getSuccess()) {
                noteVote(request.getRequestVoteRequest());
            }
        }

        private void noteAppend(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
            if (reply.getResult() != AppendResult.SUCCESS) {
                return;
            }
            assertThat(request.getLeaderTerm())
                    .as("the term of a leader that is followed")
                    .isGreaterThanOrEqualTo(term);
            if (request.getEntriesCount() > 0) {
                LogEntryProto last = request.getEntriesList().getLast();
                assertThat(reply.getNextIndex())
                        .as("it acknowledges what was sent")
                        .isEqualTo(last.getIndex() + 1);
                acknowledged.add(new Acknowledged(request.getLeaderTerm(), last));
            }
        }

        private void noteVote(RequestVoteRequestProto vote) {
            RequestVoteRequestProto first = votes.computeIfAbsent(vote.getCandidateTerm(), _ -> vote);
            assertThat(vote.getServerRequest().getRequestorId())
                    .as("one vote in term %d", vote.getCandidateTerm())
                    .isEqualTo(first.getServerRequest().getRequestorId());
        }

        private void checkState() throws IOException {
            assertThat(node.status().term()).as("the term never falls").isGreaterThanOrEqualTo(term);
            term = node.status().term();
            assertThat(node.unfinishedRequests()).as("the election timer runs").isZero();
            List<LogEntryProto> log = history.logEndingAt(node.lastEntry());
            checkAcknowledgedEntriesStay(log);
            checkMembers(log);
            checkApplied();
        }

        private void checkAcknowledgedEntriesStay(List<LogEntryProto> log) {
            assertThat(acknowledged)
                    .as("acknowledged entries that are gone, though no later leader lacks them")
                    .noneMatch(kept -> !RaftHistoryGenerator.has(log, kept.entry())
                            && !history.isDroppedBetween(kept.term(), term, kept.entry()));
        }

        private void checkMembers(List<LogEntryProto> log) throws IOException {
            String latest = log.reversed().stream()
                    .filter(LogEntryProto::hasConfigurationEntry)
                    .findFirst()
                    .map(change -> PeerMessages.labelOf(change.getConfigurationEntry()))
                    .orElse("");
            assertThat(node.membersLabel())
                    .as("the last members in the log count")
                    .isEqualTo(latest);
        }

        private void checkApplied() {
            List<LogEntryProto> committed = history.committed();
            for (Applied next = node.applied.poll(); next != null; next = node.applied.poll()) {
                assertThat(next.index())
                        .as("only committed entries are applied")
                        .isLessThan(committed.size());
                assertThat(next.entry())
                        .isEqualTo(PeerMessages.contentOf(
                                committed.get((int) next.index()).getTerm(), next.index()));
            }
        }

        /**
         * Lets the node catch up with a final leader, and then checks all its votes against everything that it has
         * acknowledged.
         */
        void settle() throws IOException {
            // The node may still be a candidate, whose term keeps increasing.
            await().until(() -> node.status().role() == RaftStatus.Role.FOLLOWER);
            RaftNettyServerRequestProto all = history.settle(node.status().term(), node.lastEntry());
            note(all, node.ask(all));
            long lastIndex = history.committed().getLast().getIndex();
            await().until(() -> node.applied.stream().anyMatch(entry -> entry.index() == lastIndex));
            checkState();

            assertThat(votes).isNotEmpty();
            node.peers.receivedRequests().stream()
                    .map(RaftNettyServerRequestProto::getRequestVoteRequest)
                    .filter(own -> !own.getPreVote())
                    .forEach(this::noteVote);
            votes.values().forEach(this::checkCandidateIsUpToDate);
            assertThat(node.failures).isEmpty();
        }

        private void checkCandidateIsUpToDate(RequestVoteRequestProto vote) {
            TermIndex candidateLast = TermIndex.valueOf(vote.getCandidateLastEntry());
            assertThat(acknowledged)
                    .as(
                            "acknowledged entries beyond %s, which got the vote of term %d",
                            candidateLast, vote.getCandidateTerm())
                    .noneMatch(kept -> kept.term() < vote.getCandidateTerm()
                            && TermIndex.valueOf(kept.entry()).compareTo(candidateLast) > 0
                            && !history.isDroppedBetween(kept.term(), vote.getCandidateTerm(), kept.entry()));
        }
    }
}
