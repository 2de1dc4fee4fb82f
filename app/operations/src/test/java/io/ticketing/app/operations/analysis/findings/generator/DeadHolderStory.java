package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A worker crashes while it holds one key or hundreds, all with long leases, and other workers want to take over its
 * work.
 */
final class DeadHolderStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("dead-holder");
    }

    @Override
    public void play(World world, Dice dice) {
        int count = dice.chance(0.3) ? 1 : (int) dice.scale(2, 500);
        IntFunction<String> keys = world.names().pattern();
        int lease = dice.oneOf(120, 300, 600, 3_600);
        List<Program> workers = world.workers(dice.count(2, 12), Fleet.PROCESSES);
        Program crashing = workers.getFirst();
        Job takeOver = new Job(
                () -> keys.apply(dice.count(0, count - 1)),
                dice.oneOf(0, 2, 10, 60),
                lease,
                dice.around(1),
                dice.around(dice.scale(0.1, 2)));
        world.note("%d keys like %s, wait %d s", count, keys.apply(0), takeOver.waitSeconds());
        world.afterWarmUp(() -> {
            IntStream.range(0, count)
                    .forEach(number -> crashing.acquireUntilGranted(keys.apply(number), 5, lease, _ -> {}));
            world.after(dice.between(0.5, 20), () -> {
                crashing.exit();
                world.troubleBegins();
                workers.subList(1, workers.size()).forEach(worker -> worker.repeat(takeOver));
            });
        });
    }
}
