package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.LockService;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import java.util.ArrayList;
import java.util.List;

/** A virtual cluster with a record of what it has shown and answered. */
final class ClusterFixture implements LockService.Listener {
    static final long SECOND = 1_000_000_000L;

    final VirtualCluster cluster = new VirtualCluster(LockLimits.DEFAULT, this);
    final List<Reply> replies = new ArrayList<>();
    final List<String> shown = new ArrayList<>();
    private final List<Reply> unsent = new ArrayList<>();
    private long lastId;

    /** The answer is a {@code StepOutcome}, or a {@code Content} if the request was declined. */
    record Reply(SentRequest request, Object answer, long token) {}

    SentRequest acquire(int slot, String actor, int waitSeconds, int leaseSeconds) {
        return send(slot, new SentRequest.Acquire(actor, ++lastId, key(), 7, waitSeconds, leaseSeconds));
    }

    SentRequest release(int slot, String actor, long token) {
        return send(slot, new SentRequest.Release(actor, ++lastId, key(), token));
    }

    private static KeySet key() {
        return KeySet.of(Key.of("account"));
    }

    private SentRequest send(int slot, SentRequest request) {
        cluster.receive(slot, request);
        return request;
    }

    List<Object> answersTo(SentRequest request) {
        return replies.stream()
                .filter(reply -> reply.request().equals(request))
                .map(Reply::answer)
                .toList();
    }

    List<Integer> leaders() {
        return cluster.nodes().stream()
                .filter(node -> node.role() == NodeState.Role.LEADER)
                .map(NodeState::slot)
                .toList();
    }

    boolean hasUnsentReplies() {
        return !unsent.isEmpty();
    }

    @Override
    public void decided(int slot, StepEffect effect) {
        if (effect.outcome().isReply()) {
            unsent.add(new Reply(effect.asked(), effect.outcome(), effect.fencingToken()));
        }
    }

    @Override
    public void declined(int slot, SentRequest request, Content reply) {
        unsent.add(new Reply(request, reply, 0));
    }

    @Override
    public void show(List<SceneEvent> events) {
        for (SceneEvent event : events) {
            if (event instanceof SceneEvent.Travel travel) {
                shown.add(travel.message().content() + " " + travel.fate());
            } else if (event instanceof SceneEvent.Mark mark) {
                shown.add(mark.kind().name());
            }
        }
        replies.addAll(unsent);
        unsent.clear();
    }

    @Override
    public long nextMessageId() {
        return ++lastId;
    }
}
