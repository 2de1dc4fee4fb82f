package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.function.Supplier;

/** A program takes a fresh key for each piece of work, with a long lease, and all or many of its releases are missing. */
final class LeakStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("leak");
    }

    @Override
    public int secondsToFind() {
        return 60;
    }

    @Override
    public void play(World world, Dice dice) {
        Supplier<String> keys = world.names().fresh();
        double perSecond = dice.scale(3, 100);
        int lease = dice.oneOf(600, 3_600, 3_600, 65_535);
        // Protocol version 0.4 limits a lease to 250 s. Keys with such a lease that are never released may be meant to
        // expire, so the program must release its keys before the leak begins.
        boolean releasedBefore = world.setup().wire() == WireVersion.V0_4 || dice.chance(0.5);
        double leakedShare = releasedBefore && dice.chance(0.3) ? dice.between(0.5, 0.9) : 1;
        world.note(
                "%.1f keys a second like %s, %.2f of them leak, released before: %b",
                perSecond, keys.get(), leakedShare, releasedBefore);
        List<Program> workers = world.workers(dice.count(1, 6), Fleet.ANY);
        Job job = new Job(keys, 5, lease, dice.around(dice.scale(0.01, 0.5)), dice.arrivals(1 / perSecond));
        world.every(job.pause(), () -> {
            if (world.isInTrouble() && dice.chance(leakedShare)) {
                dice.oneOf(workers).acquireUntilGranted(keys.get(), job.waitSeconds(), lease, _ -> {});
            } else if (releasedBefore) {
                dice.oneOf(workers).once(job, () -> {});
            }
        });
        world.afterWarmUp(world::troubleBegins);
    }
}
