package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tasks each hold a key for a few seconds and release it. Together they need more keys at once than the server allows.
 */
final class FullTableStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("capacity");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        LockLimits usual = drawn.limits();
        return drawn.with(new LockLimits(
                usual.waitersPerKey(),
                usual.waiters(),
                dice.oneOf(100, 200, 500),
                usual.connections(),
                usual.pipelinedPerConnection()));
    }

    @Override
    public void play(World world, Dice dice) {
        Job job = new Job(world.names().fresh(), 5, 60, dice.around(dice.between(3, 10)), dice.around(0.3));
        List<Program> workers = world.workers(dice.count(1, 10), Fleet.ANY);
        int tasks = (int) (world.setup().limits().keys() * dice.between(1.15, 1.4));
        world.afterWarmUp(() -> {
            world.troubleBegins();
            IntStream.range(0, tasks).forEach(_ -> dice.oneOf(workers).repeat(job));
        });
    }
}
