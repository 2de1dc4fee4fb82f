package io.ticketing.app.operations.analysis.findings.generator;

import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A job holds keys for a minute or two while no other client wants them. They may be keys that are usually held
 * briefly.
 */
final class BatchJobStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        IntFunction<String> keys = world.names().pattern();
        int count = dice.count(1, 5);
        if (dice.chance(0.5)) {
            Job brief =
                    new Job(() -> keys.apply(dice.count(count, 2_000)), 5, 30, dice.around(0.05), dice.arrivals(0.5));
            world.workers(dice.count(1, 4), Fleet.ANY).forEach(worker -> worker.repeat(brief));
        }
        Program batch = world.program();
        int lease = dice.oneOf(240, 600, 3_600);
        IntStream.range(0, count)
                .forEach(number -> batch.repeat(new Job(
                        () -> keys.apply(number), 5, lease, () -> dice.between(40, 150), () -> dice.between(1, 20))));
    }
}
