package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What one client knows. It learns only from the replies that reach it, and from its own clock. */
final class VirtualClient {
    private record Lease(KeySet keys, long token, long startNanos, long lengthNanos) {}

    private final Party.Client party;
    private final Optional<ClientClock> clock;
    private final List<Call> openCalls = new ArrayList<>();
    private final List<Lease> leases = new ArrayList<>();
    private final Set<Long> receivedTokens = new HashSet<>();
    private final Map<Party, Long> valuesRead = new HashMap<>();
    private @Nullable Call latestCall;
    private Optional<Content> lastReply = Optional.empty();
    private OptionalLong lastValue = OptionalLong.empty();
    private boolean isPaused;
    private boolean isDisconnected;

    VirtualClient(String name, Optional<ClientClock> clock) {
        this.party = new Party.Client(name);
        this.clock = clock;
    }

    Party party() {
        return party;
    }

    boolean isPaused() {
        return isPaused;
    }

    void setPaused(boolean isPaused) {
        this.isPaused = isPaused;
    }

    boolean hasReceived(long token) {
        return receivedTokens.contains(token);
    }

    Optional<Long> valueRead(String resource) {
        return Optional.ofNullable(valuesRead.get(new Party.Resource(resource)));
    }

    void begin(Call call) {
        // A client cannot see that a message was lost. It waits until it gives up and sends something else.
        openCalls.removeIf(open -> open.isLost);
        openCalls.add(call);
        latestCall = call;
        lastReply = Optional.empty();
        isDisconnected = false;
        if (call.request instanceof Content.Release(KeySet keys, long token)) {
            leases.removeIf(lease -> lease.token() == token && lease.keys().equals(keys));
        }
    }

    void receive(Call call, Content reply) {
        openCalls.remove(call);
        if (call.equals(latestCall)) {
            lastReply = Optional.of(reply);
        }
        if (reply instanceof Content.Granted(KeySet keys, long token)
                && call.request instanceof Content.Acquire acquire) {
            receivedTokens.add(token);
            leases.removeIf(lease -> lease.keys().equals(keys) && Long.compareUnsigned(lease.token(), token) <= 0);
            leases.add(new Lease(keys, token, call.leaseStartNanos, TimeUnit.SECONDS.toNanos(acquire.leaseSeconds())));
        } else if (reply instanceof Content.Value(long value)) {
            valuesRead.put(call.peer, value);
            lastValue = OptionalLong.of(value);
        }
    }

    void abandon(Call call) {
        openCalls.remove(call);
    }

    void disconnect() {
        openCalls.removeIf(Call::isToService);
        isDisconnected = true;
    }

    ClientState state(long nowNanos, List<ScenarioKey> keys) {
        return new ClientState(
                party.name(),
                activity(),
                leases.stream().map(lease -> grantOf(lease, nowNanos, keys)).toList(),
                lastReply,
                lastValue,
                clock.map(own -> OptionalLong.of(own.readingAt(nowNanos))).orElse(OptionalLong.empty()));
    }

    private ClientState.Grant grantOf(Lease lease, long nowNanos, List<ScenarioKey> keys) {
        long elapsed = clock.orElse(ClientClock.EXACT).measure(nowNanos - lease.startNanos());
        boolean isStale = keys.stream().noneMatch(key -> key.fencingToken() == lease.token() && !key.expired());
        return new ClientState.Grant(lease.keys(), lease.token(), Math.max(0, lease.lengthNanos() - elapsed), isStale);
    }

    private ClientState.Activity activity() {
        if (isPaused) {
            return ClientState.Activity.PAUSED;
        }
        if (isDisconnected) {
            return ClientState.Activity.DISCONNECTED;
        }
        return openCalls.isEmpty() ? ClientState.Activity.RUNNING : ClientState.Activity.AWAITING_REPLY;
    }
}
