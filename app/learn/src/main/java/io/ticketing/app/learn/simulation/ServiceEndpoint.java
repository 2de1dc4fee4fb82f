package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a lock service to the network: it hands requests to the service and turns its decisions into replies. */
final class ServiceEndpoint implements LockService.Listener {
    private record Received(Call call, long atNanos) {}

    private record Reply(Call call, Content content) {}

    private final Network network;
    private final Map<SentRequest, Received> unanswered = new HashMap<>();
    private final List<Reply> replies = new ArrayList<>();
    private final List<SceneEvent> marks = new ArrayList<>();
    private final List<StepEffect> effects = new ArrayList<>();
    private final Set<Long> endedTokens = new HashSet<>();
    private final LockService service;
    private final SceneRecorder recorder;

    ServiceEndpoint(
            Function<LockService.Listener, LockService> factory,
            Network network,
            Function<ServiceState, SceneState> sceneOf) {
        this.network = network;
        this.service = factory.apply(this);
        this.recorder = new SceneRecorder(ServiceState.of(service), sceneOf);
    }

    LockService service() {
        return service;
    }

    SceneRecorder recorder() {
        return recorder;
    }

    void receive(int slot, SentRequest request, Call call) {
        unanswered.put(request, new Received(call, service.nowNanos()));
        service.receive(slot, request);
        show(List.of());
    }

    boolean owesReply(String client) {
        return unanswered.keySet().stream().anyMatch(request -> request.actor().equals(client));
    }

    /** Ends these unanswered calls, because their connections have closed. */
    void abandon(Predicate<Call> which) {
        unanswered.values().stream().map(Received::call).filter(which).forEach(call -> call.client.abandon(call));
        unanswered.values().removeIf(received -> which.test(received.call()));
    }

    @Override
    public void decided(int slot, StepEffect effect) {
        effects.add(effect);
        SentRequest request = effect.asked();
        switch (effect.outcome()) {
            case QUEUED -> mark(effect.actor(), SceneEvent.Kind.QUEUED);
            case EXPIRED -> markLeaseEnd(effect.actor(), effect.fencingToken());
            case DROPPED -> take(request).ifPresent(call -> call.client.abandon(call));
            case GRANTED -> answer(request, new Content.Granted(effect.keys(), effect.fencingToken()));
            case TIMED_OUT ->
                answer(request, hasWaited(request) ? Content.Plain.TIMED_OUT : Content.Plain.TIMED_OUT_AT_ONCE);
            case BUSY -> answer(request, Content.Plain.BUSY);
            case RELEASED -> answer(request, Content.Plain.RELEASED);
            case NOT_CURRENT -> answer(request, Content.Plain.NOT_CURRENT);
        }
    }

    private static boolean hasWaited(@Nullable SentRequest request) {
        return request instanceof SentRequest.Acquire acquire && acquire.waitSeconds() > 0;
    }

    @Override
    public void declined(int slot, SentRequest request, Content reply) {
        answer(request, reply);
    }

    private void answer(@Nullable SentRequest request, Content reply) {
        take(request).ifPresent(call -> replies.add(new Reply(call, reply)));
    }

    private Optional<Call> take(@Nullable SentRequest request) {
        Received received = unanswered.remove(request);
        if (received == null) {
            return Optional.empty();
        }
        received.call().leaseStartNanos += service.nowNanos() - received.atNanos();
        return Optional.of(received.call());
    }

    /** Marks a lease's end once, although a single server may remove the holder only seconds later. */
    private void markLeaseEnd(String holder, long token) {
        if (endedTokens.add(token)) {
            mark(holder, SceneEvent.Kind.LEASE_ENDED);
        }
    }

    private void mark(String client, SceneEvent.Kind kind) {
        marks.add(new SceneEvent.Mark(new Party.Client(client), kind));
    }

    @Override
    public void show(List<SceneEvent> events) {
        if (!events.isEmpty()) {
            // A request has to arrive before the nodes talk about it.
            recorder.record(List.of());
        }
        ServiceState state = ServiceState.of(service);
        state.keys().stream()
                .filter(ScenarioKey::expired)
                .forEach(key -> markLeaseEnd(key.holder(), key.fencingToken()));
        recorder.recordService(
                state, Stream.concat(events.stream(), marks.stream()).toList());
        marks.clear();
        sendReplies();
    }

    private void sendReplies() {
        List<SceneEvent> travels = new ArrayList<>();
        replies.forEach(reply -> travels.add(network.reply(reply.call(), reply.content())));
        replies.clear();
        recorder.record(travels);
    }

    @Override
    public long nextMessageId() {
        return network.nextId();
    }

    List<StepEffect> drainEffects() {
        List<StepEffect> drained = List.copyOf(effects);
        effects.clear();
        return drained;
    }
}
