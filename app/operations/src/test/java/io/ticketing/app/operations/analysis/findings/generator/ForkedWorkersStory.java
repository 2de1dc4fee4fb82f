package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import java.util.List;

/**
 * Forked workers count through the same owner ids, so a waiter often has the same owner id as the holder. All waits are
 * short.
 */
final class ForkedWorkersStory implements Story {
    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.on(WireVersion.V0_3);
    }

    @Override
    public void play(World world, Dice dice) {
        List<Program> workers = world.workers(dice.count(2, 6), Fleet.FORKED);
        double hold = dice.scale(0.02, 0.5);
        double period = workers.size() * hold * dice.between(3, 6);
        Job job = new Job(world.names().among(dice.count(1, 3)), 30, 30, dice.around(hold), () -> 0);
        world.note("hold %.2f s, all at once every %.1f s", hold, period);
        // A shared timer keeps the counters from which the workers take their owner ids in step.
        world.every(() -> period, () -> workers.forEach(worker -> worker.once(job, () -> {})));
    }
}
