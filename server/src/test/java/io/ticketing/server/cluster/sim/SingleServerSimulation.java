package io.ticketing.server.cluster.sim;

import static io.ticketing.server.cluster.sim.SimScheduler.MILLI;
import static io.ticketing.server.cluster.sim.SimScheduler.SECOND;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.cluster.Durability;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Plays clients against a single server that crashes, stops, pauses and changes its {@link Durability}, in virtual time. It
 * judges only by what the clients were told.
 */
final class SingleServerSimulation implements ReplySink {
    private static final long MINUTE = 60 * SECOND;
    private static final long LENGTH = 30 * MINUTE;
    private static final List<Integer> LEASES = List.of(1, 1, 2, 2, 5, 5, 20, 60, 61, 200);
    private static final List<Integer> WAITS = List.of(0, 1, 10, 90);
    private static final int KEYS = 5;

    private final SimScheduler scheduler;
    private final SimDisk disk;
    private final List<Held> holders = new ArrayList<>();
    private final Set<Long> releasedLongLeases = new HashSet<>();
    private final Set<Long> longLeases = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private SimSingleServer server;
    private ConnectionInfo connection;
    private boolean isEnding;
    private long lastToken;
    private long requests;
    private int grants;
    private int handovers;
    private int forceReleases;
    private int forgotten;

    /** What a run has found, and how much it has exercised. */
    record Result(List<String> violations, int grants, int handovers, int forceReleases, int forgotten) {}

    /** A grant whose client may still be working. */
    private record Held(Effect.Granted grant, long sinceNanos) {
        /** The server's clock may run fast by a twentieth of a percent. */
        long untilNanos() {
            return sinceNanos + grant.leaseNanos() - grant.leaseNanos() / 1_000;
        }

        long token() {
            return grant.fencingToken();
        }
    }

    private SingleServerSimulation(long seed, SimDisk.Flaw flaw) {
        scheduler = new SimScheduler(seed);
        disk = new SimDisk(flaw);
        server = newServer();
        connection = connect();
    }

    static Result run(long seed, SimDisk.Flaw flaw) {
        SingleServerSimulation run = new SingleServerSimulation(seed, flaw);
        run.server.start();
        run.acquireOnAndOn();
        run.disturbOnAndOn();
        run.scheduler.runUntil(LENGTH);
        return new Result(run.violations, run.grants, run.handovers, run.forceReleases, run.forgotten);
    }

    // ---- the clients

    /** Requests come in bursts, with pauses in which the horizon falls. */
    private void acquireOnAndOn() {
        Key one = Key.of("k" + scheduler.pick(KEYS));
        KeySet keys = scheduler.chance(0.1) ? new KeySet(List.of(one, Key.of("z"))) : KeySet.of(one);
        long wait = WAITS.get(scheduler.pick(WAITS.size())) * SECOND;
        long lease = LEASES.get(scheduler.pick(LEASES.size())) * SECOND;
        send(requester -> new Command.Acquire(requester, keys, requester.correlation(), wait, lease));
        if (!holders.isEmpty() && scheduler.chance(0.05)) {
            forceReleases++;
            release(holders.get(scheduler.pick(holders.size())));
        }
        scheduler.in(scheduler.between(0, scheduler.chance(0.1) ? 20 * SECOND : 30 * MILLI), this::acquireOnAndOn);
    }

    /** A holder stops being valid when it or an operator sends the release, because that may take effect. */
    private void release(Held held) {
        holders.remove(held);
        send(requester -> new Command.Release(requester, held.grant().keys(), held.token()));
    }

    private void send(Function<Requester, Command> request) {
        SimSingleServer receiver = server;
        Command command = request.apply(new Requester(connection.number(), ++requests));
        receiver.loop.execute(() -> receiver.loop.apply(command));
    }

    @Override
    public void reply(Effect.Reply reply) {
        if (server.thread.isDead()) {
            return;
        }
        if (reply instanceof Effect.Granted grant) {
            granted(grant);
        } else if (reply instanceof Effect.Released released && longLeases.contains(released.fencingToken())) {
            releasedLongLeases.add(released.fencingToken());
        }
        if (!isEnding && scheduler.chance(0.01)) {
            crash();
        }
    }

    private void granted(Effect.Granted grant) {
        forgetExpired();
        holders.stream()
                .filter(held -> !Collections.disjoint(
                        held.grant().keys().keys(), grant.keys().keys()))
                .forEach(held -> violate("two holders: " + held + " and " + grant));
        if (grant.fencingToken() <= lastToken) {
            violate("the token " + grant.fencingToken() + " follows " + lastToken);
        }
        lastToken = grant.fencingToken();
        grants++;
        handovers += grant.cause() == null ? 0 : 1;
        if (grant.leaseNanos() > MINUTE) {
            longLeases.add(grant.fencingToken());
        }
        Held held = new Held(grant, server.leaseStartNanos(grant.fencingToken()));
        holders.add(held);
        if (scheduler.chance(0.95)) {
            long workNanos = scheduler.between(0, scheduler.chance(0.15) ? grant.leaseNanos() : 40 * MILLI);
            scheduler.in(workNanos, () -> release(held));
        }
    }

    private void forgetExpired() {
        holders.removeIf(held -> held.untilNanos() <= scheduler.now());
    }

    @Override
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {}

    @Override
    public void leaderChanged(int slot) {}

    @Override
    public void flush() {}

    // ---- the faults

    private void disturbOnAndOn() {
        scheduler.in(scheduler.between(0, 4 * MINUTE), () -> {
            if (!isEnding && server.thread.isRunning()) {
                switch (scheduler.pick(4)) {
                    case 0 -> stop();
                    case 1 -> pause();
                    default -> crash();
                }
            }
            disturbOnAndOn();
        });
    }

    private void pause() {
        server.thread.stop();
        scheduler.in(scheduler.between(0, 5 * SECOND), server.thread::goOn);
    }

    private void crash() {
        end(MINUTE, false);
    }

    private void stop() {
        isEnding = true;
        SimSingleServer stopping = server;
        scheduler.in(MINUTE, () -> {
            if (!stopping.thread.isDead()) {
                violate("an orderly stop has not finished in a minute");
            }
        });
        stopping.loop.execute(() -> {
            boolean wasLeading = stopping.loop.isLeading();
            long graceNanos = stopping.loop.graceNanos();
            var _ = stopping.loop.drain().thenRun(() -> {
                boolean isComplete = wasLeading && !stopping.hasFailed;
                end(isComplete ? graceNanos : MINUTE, isComplete);
            });
        });
    }

    private void end(long allowedGraceNanos, boolean keepsAll) {
        isEnding = true;
        server.thread.kill();
        long startedNanos = server.startedNanos;
        scheduler.in(scheduler.between(0, 2 * SECOND), () -> {
            server = newServer();
            connection = connect();
            checkRestored(server.loop.state(), keepsAll ? startedNanos : Long.MAX_VALUE);
            if (server.horizonNanos() > allowedGraceNanos) {
                violate("a wait of " + server.horizonNanos() + " ns, where " + allowedGraceNanos + " would do");
            }
            isEnding = false;
            server.start();
        });
    }

    /** Checks that no long lease, no release of one, and no grant since {@code keptSinceNanos} is lost. */
    private void checkRestored(LockState restored, long keptSinceNanos) {
        forgetExpired();
        for (Held held : holders) {
            if (tokenOn(restored, held.grant().keys().first()) != held.token()) {
                forgotten++;
                if (longLeases.contains(held.token()) || held.sinceNanos() >= keptSinceNanos) {
                    violate("lost " + held.grant());
                }
            }
        }
        restored.keys().stream()
                .filter(key -> releasedLongLeases.contains(tokenOn(restored, key)))
                .forEach(key -> violate("lost the release of a long lease on " + key));
    }

    private static long tokenOn(LockState state, Key key) {
        return state.view(key)
                .map(KeyView::holder)
                .map(KeyView.HolderView::fencingToken)
                .orElse(0L);
    }

    private SimSingleServer newServer() {
        return new SimSingleServer(
                scheduler, disk, scheduler.chance(0.15) ? Durability.EVERY_LEASE : Durability.LONG_LEASES);
    }

    private ConnectionInfo connect() {
        return server.loop.connect(new HostPort("127.0.0.1", 1), WireVersion.V0_4, this);
    }

    private void violate(String what) {
        violations.add("at " + scheduler.now() / MILLI + " ms: " + what);
    }
}
