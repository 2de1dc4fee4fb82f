package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.function.Supplier;

/**
 * A program takes a fresh key for each piece of work, with a long lease, and from some moment on all or many of its
 * releases are missing. It releases its keys before that, because keys that were never released look exactly like work
 * that takes minutes, which must not cause a warning.
 */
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
        double leakedShare = dice.chance(0.3) ? dice.between(0.5, 0.9) : 1;
        world.note("%.1f keys a second like %s, %.2f of them leak", perSecond, keys.get(), leakedShare);
        List<Program> workers = world.workers(dice.count(1, 6), Fleet.ANY);
        Job job = new Job(keys, 5, lease, dice.around(dice.scale(0.01, 0.5)), dice.arrivals(1 / perSecond));
        world.every(job.pause(), () -> {
            if (world.isInTrouble() && dice.chance(leakedShare)) {
                dice.oneOf(workers).acquireUntilGranted(keys.get(), job.waitSeconds(), lease, _ -> {});
            } else {
                dice.oneOf(workers).once(job, () -> {});
            }
        });
        world.afterWarmUp(world::troubleBegins);
    }
}
