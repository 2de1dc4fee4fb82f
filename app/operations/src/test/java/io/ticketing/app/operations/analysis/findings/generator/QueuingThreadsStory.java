package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** The threads of one program share a few keys, so the program often waits briefly for a key that it holds itself. */
final class QueuingThreadsStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        int threads = dice.count(2, 16);
        int keys = dice.count(1, 4);
        double hold = dice.scale(0.01, 0.8);
        world.note("%d keys, hold %.2f s", keys, hold);
        Job job = new Job(
                world.names().among(keys),
                30,
                30,
                dice.around(hold),
                dice.arrivals(threads * hold / keys / dice.between(0.2, 0.5)));
        world.workers(threads, List.of(Fleet.THREADS)).forEach(thread -> thread.repeat(job));
    }
}
