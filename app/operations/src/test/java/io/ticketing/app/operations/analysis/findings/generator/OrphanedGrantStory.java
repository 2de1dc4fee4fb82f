package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import java.util.List;
import java.util.function.Supplier;

/**
 * A leader fails, or a connection breaks, between a grant and its reply. The client retries and waits behind its own
 * grant, which it never received.
 */
final class OrphanedGrantStory implements Story {
    private final WireVersion wire;

    OrphanedGrantStory(WireVersion wire) {
        this.wire = wire;
    }

    @Override
    public String name() {
        return "orphaned-grant-" + wire.label();
    }

    /**
     * Also accepts the diagnosis "hanging-holder" for protocol version 0.4, whose requests have no owner id that would
     * reveal a retry.
     */
    @Override
    public List<String> kinds() {
        return wire == WireVersion.V0_3 ? List.of("orphaned-grant") : List.of("orphaned-grant", "hanging-holder");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        Setup calm = drawn.withoutFailover().on(wire);
        return wire == WireVersion.V0_3 && dice.chance(0.3) ? calm : calm.asCluster();
    }

    @Override
    public void play(World world, Dice dice) {
        int count = dice.count(1, 10);
        String key = world.names().any();
        boolean isShared = dice.chance(0.5);
        double hold = dice.scale(0.01, 0.3);
        int lease = wire == WireVersion.V0_3 ? dice.oneOf(15, 30, 60, 300) : dice.oneOf(60, 120, 250);
        Supplier<String> keys = isShared ? () -> key : world.names().fresh();
        Job job = new Job(keys, dice.oneOf(30, 60, 120), lease, dice.around(hold), dice.arrivals(5 * count * hold));
        world.note("%s, lease %d s, wait %d s", isShared ? key : "fresh keys", lease, job.waitSeconds());
        List<Program> workers = world.workers(count, Fleet.ANY);
        workers.forEach(worker -> worker.repeat(job));
        world.afterWarmUp(() -> {
            String unlucky = keys.get();
            loseNextGrant(world, dice, unlucky);
            workers.getFirst()
                    .once(new Job(() -> unlucky, job.waitSeconds(), lease, job.hold(), job.pause()), () -> {});
        });
    }

    private static void loseNextGrant(World world, Dice dice, String key) {
        world.service().loseReplies(reply -> {
            boolean isLost = !world.isInTrouble()
                    && reply instanceof Effect.Granted
                    && reply.keys().first().equals(Key.of(key));
            if (isLost) {
                world.troubleBegins();
                if (world.setup().nodes() > 1) {
                    world.after(dice.between(0, Connection.BREAK_SECONDS), world::failOver);
                }
            }
            return isLost;
        });
    }
}
