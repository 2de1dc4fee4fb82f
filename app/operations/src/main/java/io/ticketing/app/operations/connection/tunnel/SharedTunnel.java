package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.net.Hop;
import io.ticketing.net.Route;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * One user's share of an {@link OpenTunnel}. Everything in this program that connects to a server gets its routes here,
 * so that a connection, a history download and a check use one login and ask for one passphrase. The tunnel closes with
 * its last share. A tunnel whose login was refused or declined gets no new shares, so that a new attempt asks again.
 * This class is thread-safe.
 */
public final class SharedTunnel implements AutoCloseable {
    /** The open shares, oldest first. Access it only while holding its monitor. */
    private static final List<SharedTunnel> SHARES = new ArrayList<>();

    /** Stands for no tunnel. It need not be closed. */
    public static final SharedTunnel DIRECT = new SharedTunnel(Running.of(Tunnel.NONE, TunnelPrompts.NONE));

    /** The codes which mean that the far end got no connection. A bare SOCKS reply or a hang-up does not say why. */
    private static final Set<String> SERVER_DOWN = Set.of("socks.refused", "socks.failed", "tunnel.ssh.forward.failed");

    private final Running running;

    private record Running(
            Tunnel tunnel, TunnelPrompts prompts, TimedPrompts timed, OpenTunnel open, AtomicBoolean hasGivenUp) {
        static Running of(Tunnel tunnel, TunnelPrompts prompts) {
            TimedPrompts timed = new TimedPrompts(tunnel, prompts);
            return new Running(tunnel, prompts, timed, OpenTunnel.open(tunnel, timed), new AtomicBoolean());
        }

        CompletionStage<Hop> hopToClientPort(HostPort address) {
            return open.clientRoute().hopTo(address).whenComplete((_, failure) -> {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                if (cause instanceof TunnelFailure known && known.isFinal()) {
                    hasGivenUp.set(true);
                }
            });
        }

        boolean canAsk() {
            return !prompts.equals(TunnelPrompts.NONE);
        }
    }

    private SharedTunnel(Running running) {
        this.running = running;
    }

    /** Shares the tunnel with those who opened it with the same prompts, or opens it. Returns at once. */
    public static SharedTunnel open(Tunnel tunnel, TunnelPrompts prompts) {
        synchronized (SHARES) {
            return share(find(tunnel, running -> running.prompts().equals(prompts))
                    .orElseGet(() -> Running.of(tunnel, prompts)));
        }
    }

    /**
     * Shares the tunnel of a connection, for work that accompanies that connection. If no connection has it open, it is
     * opened without the means to ask questions. Returns at once.
     */
    public static SharedTunnel join(Tunnel tunnel) {
        synchronized (SHARES) {
            return find(tunnel, Running::canAsk)
                    .map(SharedTunnel::share)
                    .orElseGet(() -> open(tunnel, TunnelPrompts.NONE));
        }
    }

    /**
     * Shares a tunnel that was opened with these prompts, even if it has given up, so that work which is
     * repeated in the background never starts a login of its own. Returns empty if there is none.
     */
    public static Optional<SharedTunnel> existing(Tunnel tunnel, TunnelPrompts prompts) {
        synchronized (SHARES) {
            return SHARES.stream()
                    .map(share -> share.running)
                    .filter(running ->
                            running.tunnel().equals(tunnel) && running.prompts().equals(prompts))
                    .min(Comparator.comparing(running -> running.hasGivenUp().get()))
                    .map(SharedTunnel::share);
        }
    }

    /**
     * Returns for how long this tunnel has waited for the user's answers since it was opened. A caller adds the growth of
     * this value to its timeout.
     */
    public static long questionNanos(Tunnel tunnel) {
        synchronized (SHARES) {
            return find(tunnel, Running::canAsk)
                    .map(running -> running.timed().questionNanos())
                    .orElse(0L);
        }
    }

    /** Returns whether the problem means that the tunnel works, but that the server does not answer its far end. */
    public static boolean isServerDown(Problem problem) {
        return (problem.code().equals("tunnel.output") && problem.parts().getFirst() instanceof Problem explained)
                ? isServerDown(explained)
                : SERVER_DOWN.contains(problem.code());
    }

    private static Optional<Running> find(Tunnel tunnel, Predicate<Running> condition) {
        return SHARES.stream()
                .map(share -> share.running)
                .filter(running ->
                        running.tunnel().equals(tunnel) && !running.hasGivenUp().get())
                .filter(condition)
                .findFirst();
    }

    private static SharedTunnel share(Running running) {
        SharedTunnel share = new SharedTunnel(running);
        SHARES.add(share);
        return share;
    }

    public Tunnel tunnel() {
        return running.tunnel();
    }

    /** Returns the route to client ports. Use it only until this share is closed. */
    public Route clientRoute() {
        return running::hopToClientPort;
    }

    /** Returns the route to observer ports. Use it only until this share is closed. */
    public Route observerRoute() {
        return running.open().observerRoute();
    }

    /**
     * Starts the way to each of these client ports, and blocks until one is ready and no question is open. It does not
     * wait for the others, because their nodes may be down. A server that is down behind a working tunnel counts as ready, so that the caller handles it as it does without a tunnel.
     *
     * @return the problem of the first address if no way can be opened
     */
    public Optional<Problem> awaitClientRoute(List<HostPort> addresses) throws InterruptedException {
        return await(clientRoute(), addresses);
    }

    /** Does the same as {@link #awaitClientRoute} for observer ports. */
    public Optional<Problem> awaitObserverRoute(List<HostPort> addresses) throws InterruptedException {
        return await(observerRoute(), addresses);
    }

    private Optional<Problem> await(Route route, List<HostPort> addresses) throws InterruptedException {
        List<CompletableFuture<Hop>> hops = addresses.stream()
                .map(address -> route.hopTo(address).toCompletableFuture())
                .toList();
        BlockingQueue<Boolean> successes = new LinkedBlockingQueue<>();
        for (CompletableFuture<Hop> hop : hops) {
            var _ = hop.whenComplete(
                    (_, failure) -> successes.add(failure == null || isServerDown(Problem.from(failure))));
        }
        for (int left = hops.size(); left > 0; left--) {
            if (successes.take()) {
                running.timed().awaitAnswers();
                return Optional.empty();
            }
        }
        return hops.getFirst()
                .handle((_, failure) -> Optional.of(Problem.from(failure)))
                .join();
    }

    /** Gives up this share. Further calls do nothing. */
    @Override
    public void close() {
        synchronized (SHARES) {
            if (SHARES.remove(this) && SHARES.stream().noneMatch(share -> share.running.equals(running))) {
                running.open().close();
            }
        }
    }
}
