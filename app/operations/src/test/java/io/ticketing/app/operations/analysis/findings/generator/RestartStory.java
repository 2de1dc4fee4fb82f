package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A single server without a data directory restarts while jobs hold locks. Their later releases are answered with "not
 * current" (reply N).
 */
final class RestartStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("restart");
    }

    @Override
    public List<String> allowedEarlierKinds() {
        return List.of("unreachable");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asSingleServer(false);
    }

    @Override
    public void play(World world, Dice dice) {
        int count = (int) dice.scale(1, 3_000);
        Job job = new Job(world.names().fresh(), 5, 240, () -> dice.between(12, 60), () -> 0);
        List<Program> workers = world.workers(dice.count(1, 10), Fleet.ANY);
        double downSeconds = dice.scale(0.5, 12);
        world.note("%d locks, down for %.1f s", count, downSeconds);
        world.afterWarmUp(() -> {
            IntStream.range(0, count).forEach(_ -> dice.oneOf(workers).once(job, () -> {}));
            world.after(dice.between(2, 10), () -> {
                world.troubleBegins();
                world.service().restart(downSeconds);
            });
        });
    }
}
