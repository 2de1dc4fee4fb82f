package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import java.util.List;

/**
 * Simulates healthy applications that run alongside the behaviour under test. They hold locks briefly, on so many keys
 * that two workers seldom contend.
 */
final class Background {
    private Background() {}

    static void start(World world, Dice dice) {
        for (int applications = dice.count(1, 3); applications > 0; applications--) {
            int workers = dice.count(1, 8);
            double perSecond = dice.scale(0.5, 40);
            Job job = new Job(
                    dice.chance(0.3) ? world.names().fresh() : world.names().among((int) dice.scale(200, 100_000)),
                    dice.oneOf(0, 5, 10, 30),
                    dice.oneOf(10, 15, 30, 60),
                    dice.around(dice.scale(0.003, 0.5)),
                    dice.arrivals(workers / perSecond));
            dice.oneOf(Fleet.ANY)
                    .start(world, dice, workers, dice.oneOf(List.of(WireVersion.values())))
                    .forEach(worker -> worker.repeat(job));
        }
    }
}
