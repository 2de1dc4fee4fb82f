package io.ticketing.app.operations.settings.discovery;

import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * How some observer ports have described their servers.
 *
 * @param byObserver the welcome of each port that sent one, in the order in which the ports were given
 * @param problem why the first of the other ports sent none, unless it was only slow
 */
public record Welcomes(SequencedMap<HostPort, Welcome> byObserver, Optional<Problem> problem) {
    private static final ObserverSubscription NO_KEYS = ObserverSubscription.figuresOnly(1_000);

    /** Asks all ports at once, and blocks until each has answered or failed, or the time is over. */
    public static Welcomes ask(
            List<HostPort> observers, ObserveOnlyConnections.SessionOpener network, Duration timeout) {
        Map<HostPort, CompletableFuture<Signal>> replies = new LinkedHashMap<>();
        observers.forEach(node -> replies.put(node, new CompletableFuture<>()));
        List<ObserverSession> sessions = replies.entrySet().stream()
                .map(each -> network.observe(each.getKey(), NO_KEYS, signal -> {
                    if (signal instanceof Signal.Connected
                            || signal instanceof Signal.Refused
                            || signal instanceof Signal.Lost) {
                        each.getValue().complete(signal);
                    }
                }))
                .toList();
        CompletableFuture.allOf(replies.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        Welcomes answered = of(replies);
        sessions.forEach(ObserverSession::close);
        return answered;
    }

    private static Welcomes of(Map<HostPort, CompletableFuture<Signal>> replies) {
        SequencedMap<HostPort, Welcome> welcomes = new LinkedHashMap<>();
        Optional<Problem> problem = Optional.empty();
        for (var each : replies.entrySet()) {
            Signal reply = each.getValue().getNow(null);
            if (reply instanceof Signal.Connected connected) {
                welcomes.put(each.getKey(), connected.welcome());
            } else if (reply instanceof Signal.Refused refused) {
                problem = problem.or(() -> Optional.of(refused.problem()));
            } else if (reply instanceof Signal.Lost lost) {
                problem = problem.or(() -> Optional.of(lost.problem()));
            }
        }
        return new Welcomes(welcomes, problem);
    }
}
