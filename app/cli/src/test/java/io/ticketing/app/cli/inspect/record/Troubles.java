package io.ticketing.app.cli.inspect.record;

import static io.ticketing.app.operations.analysis.findings.generator.VirtualTime.SECOND;

import io.ticketing.app.cli.inspect.record.Fault.Ending;
import io.ticketing.app.cli.inspect.record.Fault.Kind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.testing.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The applications of one run, what goes wrong with them, and their clients' own log. It asks no analysis. Durations
 * are in seconds from the start.
 */
final class Troubles {
    static final String AISLES = "aisle:*";
    static final String MAIL = "mail";
    static final String LEADER = "scheduler";

    private static final int LONG_LEASE = 3_600;

    final Scene scene = Scene.ofCluster();

    /** The faults by the subject of their incident, the oldest first. */
    final Map<String, List<Fault>> faults = new LinkedHashMap<>();

    final double firstSeconds;
    final double mendedSeconds;

    private final List<Actor> clients = new ArrayList<>();
    private final Actor operator = scene.client();
    private final Random random;
    private final Beside beside;
    private final int waitSeconds;
    private final double failoverSeconds;
    private long leaderlessNanos = Fault.NEVER;
    private long electedNanos = Fault.NEVER;

    /** What goes on beside the aisles. */
    private enum Beside {
        LIVING_LEADER,
        DYING_LEADER,
        SECOND_INCIDENT
    }

    /** Consecutive seeds take turns in the main choices, so that any three of them have every one. */
    Troubles(long seed, Random random) {
        this.random = random;
        beside = Beside.values()[Math.floorMod(seed, 3)];
        waitSeconds = random.nextInt(1, 11);
        firstSeconds = random.nextDouble(100, 130);
        // A lease that ends sooner may heal the trouble before it pages.
        double length = random.nextDouble(190, 220);
        double secondSeconds = firstSeconds + length + random.nextDouble(15, 50);
        mendedSeconds = secondSeconds + random.nextDouble(50, 90);
        failoverSeconds = seed % 2 == 0 ? -1 : random.nextDouble(firstSeconds + 20, mendedSeconds - 20);
        startAisles();
        boolean hangsFirst = random.nextBoolean();
        List<String> keys = random.nextBoolean() ? List.of("aisle:1") : List.of("aisle:1", "aisle:2");
        plan(AISLES, hangsFirst ? Kind.HANG : Kind.CRASH, keys, firstSeconds, firstSeconds + length);
        keys = List.of(Seeds.oneOf(random, List.of("aisle:1", "aisle:3")));
        plan(AISLES, hangsFirst ? Kind.CRASH : Kind.HANG, keys, secondSeconds, mendedSeconds);
        startBeside(firstSeconds + random.nextDouble(60));
        if (failoverSeconds > 0) {
            scene.after(failoverSeconds, () -> failOver(random.nextDouble(0.5, 6)));
        }
    }

    private void startAisles() {
        Stream.of("aisle:1", "aisle:2", "aisle:3").forEach(this::work);
        if (random.nextBoolean()) {
            start(scene.client().trying(), "aisle:1", 0.05, 1.3);
        }
        if (random.nextBoolean()) {
            // Now and then, the impatient one gives up behind the slow one.
            start(scene.client(), "aisle:4", 1.2, 9);
            start(scene.client().waiting(1), "aisle:4", 0.05, 1.7);
        }
    }

    private void work(String key) {
        for (Actor client : scene.clients(3)) {
            start(client.waiting(waitSeconds), key, 0.05, random.nextDouble(0.5, 1.5));
        }
    }

    private void start(Actor client, String key, double holdSeconds, double pauseSeconds) {
        clients.add(client);
        scene.after(random.nextDouble(1, 3), () -> client.repeatCounting(key, holdSeconds, pauseSeconds));
    }

    private void startBeside(double seconds) {
        if (beside == Beside.SECOND_INCIDENT) {
            work(MAIL);
            plan(MAIL, Seeds.oneOf(random, List.of(Kind.values())), List.of(MAIL), seconds, seconds + 190);
            return;
        }
        Actor leader = scene.client().leasing(LONG_LEASE);
        leader.stayConnected();
        scene.after(0.7, () -> leader.take(LEADER));
        for (Actor standby : scene.clients(2)) {
            standby.stayConnected();
            start(standby.waiting(random.nextInt(2, 11)).leasing(LONG_LEASE), LEADER, LONG_LEASE, 0.1);
        }
        if (beside == Beside.DYING_LEADER) {
            Fault fault = add(LEADER, new Fault(Kind.CRASH, Ending.FORCE, List.of(LEADER), leader.host()));
            scene.after(seconds, () -> crash(leader, fault));
            scene.after(awayFromFailover(seconds + 170), () -> end(fault, leader));
        }
    }

    private Fault add(String subject, Fault fault) {
        faults.computeIfAbsent(subject, _ -> new ArrayList<>()).add(fault);
        return fault;
    }

    /** A client cannot tell when a lease has ended that a new leader took over. */
    private void plan(String subject, Kind kind, List<String> keys, double from, double until) {
        List<Ending> endings = new ArrayList<>(List.of(Ending.FORCE));
        if (failoverSeconds < from - 10 || failoverSeconds > until + 10) {
            endings.add(Ending.EXPIRY);
        }
        if (kind == Kind.HANG) {
            endings.add(Ending.RELEASE);
        }
        Ending ending = Seeds.oneOf(random, endings);
        int lease = ending == Ending.EXPIRY ? (int) (until - from) : LONG_LEASE;
        Actor holder = scene.client().leasing(lease);
        Fault fault = add(subject, new Fault(kind, ending, keys, holder.host()));
        List<Long> grants = new ArrayList<>();
        Runnable granted = () -> {
            grants.add(scene.nowNanos());
            if (grants.size() < keys.size()) {
                return;
            }
            if (kind == Kind.HANG) {
                fault.sinceNanos = grants.getFirst();
            } else {
                scene.after(0.03, () -> crash(holder, fault));
            }
            if (ending == Ending.EXPIRY) {
                fault.untilNanos = scene.nowNanos() + lease * SECOND;
            }
        };
        // Holds are compared with those of the same lease, so the holder first works as the others do.
        scene.after(2, () -> holder.repeat(keys.getFirst(), 0.05, 3));
        scene.after(from - 4, holder::stop);
        scene.after(awayFromFailover(from), () -> {
            holder.stayConnected();
            keys.forEach(key -> holder.take(key, granted));
        });
        if (ending != Ending.EXPIRY) {
            scene.after(awayFromFailover(until), () -> end(fault, holder));
        }
    }

    /** Nobody can take or release a key without a leader. */
    private double awayFromFailover(double seconds) {
        return seconds > failoverSeconds - 2 && seconds < failoverSeconds + 8 ? failoverSeconds + 8 : seconds;
    }

    private void crash(Actor holder, Fault fault) {
        holder.crash();
        fault.sinceNanos = scene.nowNanos();
    }

    private void end(Fault fault, Actor holder) {
        fault.untilNanos = scene.nowNanos();
        if (fault.ending == Ending.FORCE) {
            operator.releaseAllFor(holder);
        } else {
            holder.release();
        }
    }

    private void failOver(double electionSeconds) {
        leaderlessNanos = scene.nowNanos();
        electedNanos = leaderlessNanos + (long) (electionSeconds * SECOND);
        scene.failOver(electionSeconds);
    }

    double leaderlessSeconds() {
        return (electedNanos - leaderlessNanos) / (double) SECOND;
    }

    long leaderlessNanos() {
        return leaderlessNanos;
    }

    /** Returns whether a part of this time had no leader. */
    boolean hasFailover(long fromNanos, long toNanos) {
        return fromNanos <= electedNanos && toNanos >= leaderlessNanos;
    }

    /** Returns the requests that have waited in vain for these keys. A client gives up on a missing leader by itself. */
    Stream<Actor.Failure> timeouts(List<String> keys) {
        return clients.stream()
                .flatMap(client -> client.log().stream())
                .filter(failure -> keys.contains(failure.key()) && !failure.wasTry())
                .filter(failure -> !hasFailover(failure.atNanos() - SECOND / 4, failure.atNanos()));
    }

    static List<String> keysOf(String subject) {
        return subject.equals(AISLES) ? List.of("aisle:1", "aisle:2", "aisle:3", "aisle:4") : List.of(subject);
    }

    static String time(long nanos) {
        return nanos == Fault.NEVER
                ? "never"
                : VirtualTime.wallAt(nanos).toString().substring(11);
    }

    @Override
    public String toString() {
        return "%s, waits of %d s, no leader from %s to %s, %s"
                .formatted(beside, waitSeconds, time(leaderlessNanos), time(electedNanos), faults);
    }
}
